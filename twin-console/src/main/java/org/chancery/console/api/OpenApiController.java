package org.chancery.console.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.SpecVersion;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.console.security.SecurityConfiguration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Serves the OpenAPI 3.1 description. Endpoints under {@code /api} are derived from their controllers on first request,
 * so the two cannot diverge. Endpoints that follow external standards are described in {@code openapi/*.json}.
 */
@RestController
class OpenApiController {

    private static final String FILES = "classpath*:org/chancery/console/api/openapi/*.json";
    private static final String PROBLEM = "#/components/responses/Refusal";

    private final ObjectProvider<RequestMappingHandlerMapping> mappings;
    private String cached;

    OpenApiController(
            @Qualifier("requestMappingHandlerMapping") ObjectProvider<RequestMappingHandlerMapping> mappings) {
        this.mappings = mappings;
    }

    @Operation(summary = "This description")
    @GetMapping(value = "/api/openapi.json", produces = MediaType.APPLICATION_JSON_VALUE)
    synchronized String document() throws IOException {
        if (cached == null) {
            ObjectNode document = Json31.mapper().valueToTree(describeControllers());
            for (Resource file : new PathMatchingResourcePatternResolver().getResources(FILES)) {
                Json31.mapper().readerForUpdating(document).readTree(file.getContentAsByteArray());
            }
            cached = Json31.pretty(document);
        }
        return cached;
    }

    private OpenAPI describeControllers() {
        Components components = new Components();
        Map<String, PathItem> paths = new TreeMap<>();
        mappings.getObject().getHandlerMethods().forEach((mapping, handler) -> {
            for (String path : mapping.getPatternValues()) {
                for (RequestMethod method : path.startsWith("/api/")
                        ? mapping.getMethodsCondition().getMethods()
                        : Set.<RequestMethod>of()) {
                    var operation = new OpenApiOperationBuilder(handler, components).build(mapping);
                    if (SecurityConfiguration.PUBLIC_API_PATHS.contains(path.replaceAll("\\{[^/]*}", "*"))) {
                        operation.security(List.of());
                    }
                    operation.getResponses().addApiResponse("default", new ApiResponse().$ref(PROBLEM));
                    paths.computeIfAbsent(path, same -> new PathItem())
                            .operation(PathItem.HttpMethod.valueOf(method.name()), operation);
                }
            }
        });
        OpenAPI document = new OpenAPI(SpecVersion.V31).openapi("3.1.0").components(components);
        paths.forEach(document::path);
        return document;
    }
}
