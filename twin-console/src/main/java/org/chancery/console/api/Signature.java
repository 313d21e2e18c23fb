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
record Signature(HandlerMethod handler, Components components) {

    Operation operation(RequestMappingInfo mapping) {
        Operation operation = new Operation();
        Optional.ofNullable(handler.getMethodAnnotation(io.swagger.v3.oas.annotations.Operation.class))
                .ifPresent(said -> operation.summary(said.summary()));
        for (Parameter taken : handler.getMethod().getParameters()) {
            RequestParam query = taken.getAnnotation(RequestParam.class);
            if (taken.isAnnotationPresent(PathVariable.class)) {
                operation.addParametersItem(
                        new PathParameter().name(taken.getName()).schema(schema(taken.getType())));
            } else if (query != null) {
                operation.addParametersItem(new QueryParameter()
                        .name(taken.getName())
                        .required(query.required()
                                && taken.getType() != Optional.class
                                && query.defaultValue().equals(ValueConstants.DEFAULT_NONE))
                        .schema(schema(within(Optional.class, taken.getParameterizedType()))));
            } else if (taken.isAnnotationPresent(org.springframework.web.bind.annotation.RequestBody.class)) {
                operation.requestBody(new RequestBody()
                        .required(true)
                        .content(content("application/json", taken.getParameterizedType())));
            }
        }
        return operation.responses(answers(mapping));
    }

    private ApiResponses answers(RequestMappingInfo mapping) {
        Type answer = within(ResponseEntity.class, handler.getMethod().getGenericReturnType());
        if (answer == Void.class) {
            return new ApiResponses().addApiResponse("204", new ApiResponse().description("Done"));
        }
        String type = mapping.getProducesCondition().getProducibleMediaTypes().stream()
                .map(Object::toString)
                .findFirst()
                .orElse(answer == String.class ? "text/plain" : "application/json");
        boolean written = (answer == String.class || answer == byte[].class) && type.endsWith("json");
        return new ApiResponses()
                .addApiResponse(
                        "200",
                        new ApiResponse()
                                .description("OK")
                                .content(content(type, written ? Object.class : answer)));
    }

    private static Type within(Class<?> wrapper, Type type) {
        return type instanceof ParameterizedType it && it.getRawType() == wrapper
                ? it.getActualTypeArguments()[0]
                : type;
    }

    private Content content(String mediaType, Type type) {
        return new Content().addMediaType(mediaType, new MediaType().schema(schema(type)));
    }

    private Schema<?> schema(Type type) {
        ModelConverterContextImpl context = new ModelConverterContextImpl(new Records());
        Schema<?> schema = context.resolve(new AnnotatedType(type).resolveAsRef(true));
        context.getDefinedModels().forEach(components::addSchemas);
        return schema;
    }

    /**
     * Qualifies record names with their enclosing type, since names such as Step repeat, and makes optionals nullable.
     */
    private static final class Records extends ModelResolver {

        Records() {
            super(Json31.mapper().copy(), new TypeNameResolver() {
                @Override
                protected String getNameOfClass(Class<?> type) {
                    return type.getName().replaceAll(".*\\.|Api(?=\\$)", "").replace('$', '.');
                }
            });
            openapi31(true);
        }

        @Override
        @SuppressWarnings("rawtypes") // the library declares a raw type
        public Schema resolve(AnnotatedType wanted, ModelConverterContext context, Iterator<ModelConverter> chain) {
            Schema<?> schema = super.resolve(wanted, context, chain);
            JavaType type = objectMapper().constructType(wanted.getType());
            if (type.isRecordType()) {
                Schema<?> record = context.getDefinedModels().get(_typeName(type));
                Stream.of(type.getRawClass().getRecordComponents())
                        .filter(component -> component.getType() == Optional.class)
                        .forEach(absent -> record.getProperties().computeIfPresent(absent.getName(), Records::orNull));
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
