package org.chancery.console.api;

import com.fasterxml.jackson.databind.JavaType;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.converter.ModelConverterContextImpl;
import io.swagger.v3.core.jackson.ModelResolver;
import io.swagger.v3.core.jackson.TypeNameResolver;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.PathParameter;
import io.swagger.v3.oas.models.parameters.QueryParameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ValueConstants;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;

/**
 * Describes a controller method as an OpenAPI operation.
 *
 * @param components receives the schemas of the method's records
 */
record OpenApiOperationBuilder(HandlerMethod handler, Components components) {

    Operation build(RequestMappingInfo mapping) {
        Operation operation = new Operation();
        Optional.ofNullable(handler.getMethodAnnotation(io.swagger.v3.oas.annotations.Operation.class))
                .ifPresent(annotation -> operation.summary(annotation.summary()));
        for (Parameter parameter : handler.getMethod().getParameters()) {
            RequestParam query = parameter.getAnnotation(RequestParam.class);
            if (parameter.isAnnotationPresent(PathVariable.class)) {
                operation.addParametersItem(
                        new PathParameter().name(parameter.getName()).schema(schema(parameter.getType())));
            } else if (query != null) {
                operation.addParametersItem(new QueryParameter()
                        .name(parameter.getName())
                        .required(query.required()
                                && parameter.getType() != Optional.class
                                && query.defaultValue().equals(ValueConstants.DEFAULT_NONE))
                        .schema(schema(unwrap(Optional.class, parameter.getParameterizedType()))));
            } else if (parameter.isAnnotationPresent(org.springframework.web.bind.annotation.RequestBody.class)) {
                operation.requestBody(new RequestBody()
                        .required(true)
                        .content(content("application/json", parameter.getParameterizedType())));
            }
        }
        return operation.responses(responses(mapping));
    }

    private ApiResponses responses(RequestMappingInfo mapping) {
        Type responseType = unwrap(ResponseEntity.class, handler.getMethod().getGenericReturnType());
        if (responseType == Void.class) {
            return new ApiResponses().addApiResponse("204", new ApiResponse().description("Done"));
        }
        String type = mapping.getProducesCondition().getProducibleMediaTypes().stream()
                .map(Object::toString)
                .findFirst()
                .orElse(responseType == String.class ? "text/plain" : "application/json");
        boolean rawJson = (responseType == String.class || responseType == byte[].class) && type.endsWith("json");
        return new ApiResponses()
                .addApiResponse(
                        "200",
                        new ApiResponse()
                                .description("OK")
                                .content(content(type, rawJson ? Object.class : responseType)));
    }

    private static Type unwrap(Class<?> wrapper, Type type) {
        return type instanceof ParameterizedType it && it.getRawType() == wrapper
                ? it.getActualTypeArguments()[0]
                : type;
    }

    private Content content(String mediaType, Type type) {
        return new Content().addMediaType(mediaType, new MediaType().schema(schema(type)));
    }

    private Schema<?> schema(Type type) {
        ModelConverterContextImpl context = new ModelConverterContextImpl(new RecordSchemaResolver());
        Schema<?> schema = context.resolve(new AnnotatedType(type).resolveAsRef(true));
        context.getDefinedModels().forEach(components::addSchemas);
        return schema;
    }

    /**
     * Qualifies record names with their enclosing type, since names such as Step repeat, and makes optionals nullable.
     */
    private static final class RecordSchemaResolver extends ModelResolver {

        RecordSchemaResolver() {
            super(Json31.mapper().copy(), new TypeNameResolver() {
                @Override
                protected String getNameOfClass(Class<?> type) {
                    return type.getName()
                            .replaceAll(".*\\.|Controller(?=\\$)", "")
                            .replace('$', '.');
                }
            });
            openapi31(true);
        }

        @Override
        @SuppressWarnings("rawtypes") // the library declares a raw type
        public Schema resolve(AnnotatedType annotated, ModelConverterContext context, Iterator<ModelConverter> chain) {
            Schema<?> schema = super.resolve(annotated, context, chain);
            JavaType type = objectMapper().constructType(annotated.getType());
            if (type.isRecordType()) {
                Schema<?> record = context.getDefinedModels().get(_typeName(type));
                Stream.of(type.getRawClass().getRecordComponents())
                        .filter(component -> component.getType() == Optional.class)
                        .forEach(optional -> record.getProperties()
                                .computeIfPresent(optional.getName(), RecordSchemaResolver::orNull));
            }
            return schema;
        }

        private static Schema<?> orNull(String name, Schema<?> present) {
            return present.getOneOf() != null
                    ? present
                    : new JsonSchema().addOneOfItem(present).addOneOfItem(new JsonSchema().types(Set.of("null")));
        }
    }
}
