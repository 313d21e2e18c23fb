package org.chancery.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.ClassPathBeanDefinitionScanner;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the OpenAPI document generated from the real controllers. */
class OpenApiControllerTest {

    private static JsonNode document;

    @BeforeAll
    static void generateDocument() throws IOException {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            ClassPathBeanDefinitionScanner controllers = new ClassPathBeanDefinitionScanner(context, false);
            controllers.addIncludeFilter(new AnnotationTypeFilter(RestController.class));
            controllers.getBeanDefinitionDefaults().setLazyInit(true); // only the request mappings are needed
            controllers.scan("org.chancery.console");
            context.registerBean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class);
            context.refresh();
            document = new JsonMapper()
                    .readTree(context.getBean(OpenApiController.class).document());
        }
    }

    @Test
    void everyOperationSaysWhatItDoes() {
        assertThat(document.path("paths").propertyNames())
                .contains("/api/cases/{number}", "/api/nodes/orders", "/sparql");
        document.path("paths")
                .forEachEntry((path, item) -> item.forEachEntry((method, operation) -> {
                    if (!method.equals("parameters")) {
                        assertThat(operation.path("summary").asString(""))
                                .as(method + " " + path)
                                .isNotBlank();
                    }
                }));
    }

    @Test
    void everyReferenceLeadsSomewhere() {
        assertThat(document.findValuesAsString("$ref"))
                .isNotEmpty()
                .allSatisfy(to -> assertThat(document.at(to.substring(1)).isObject())
                        .as(to)
                        .isTrue());
    }

    @Test
    void caseIsDescribedAsItIsAnsweredAndAReceiptNeedsNoAccount() {
        JsonNode ended = document.at("/components/schemas/Case.Case/properties/ended/oneOf");

        assertThat(ended.toString()).contains("date-time", "null");
        assertThat(document.at("/paths/~1api~1receipts~1{leaf}/get/security").toString())
                .isEqualTo("[]");
        assertThat(document.at("/paths/~1api~1cases~1{number}/get").has("security"))
                .isFalse();
    }

    @AfterAll
    static void saveDocument() throws IOException {
        Files.writeString(Path.of("target", "openapi.json"), document.toPrettyString());
    }
}
