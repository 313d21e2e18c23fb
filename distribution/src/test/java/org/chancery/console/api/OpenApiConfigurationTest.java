package org.chancery.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springdoc.core.configuration.SpringDocConfiguration;
import org.springdoc.core.properties.SpringDocConfigProperties;
import org.springdoc.webmvc.api.OpenApiWebMvcResource;
import org.springdoc.webmvc.core.configuration.SpringDocWebMvcConfiguration;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.format.support.DefaultFormattingConversionService;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.objenesis.ObjenesisHelper;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the OpenAPI document generated from the real controllers. */
class OpenApiConfigurationTest {

    private static JsonNode document;

    @BeforeAll
    static void generateDocument() throws ClassNotFoundException {
        WebApplicationContextRunner runner = new WebApplicationContextRunner()
                .withInitializer(new ConfigDataApplicationContextInitializer())
                .withConfiguration(AutoConfigurations.of(
                        ConfigurationPropertiesAutoConfiguration.class,
                        SpringDocConfiguration.class,
                        SpringDocConfigProperties.class,
                        SpringDocWebMvcConfiguration.class))
                .withUserConfiguration(OpenApiConfiguration.class)
                .withBean("mvcConversionService", DefaultFormattingConversionService.class)
                .withBean(RequestMappingHandlerMapping.class);
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(RestController.class));
        for (BeanDefinition found : scanner.findCandidateComponents("org.chancery")) {
            String name = found.getBeanClassName();
            Object controller = ObjenesisHelper.newInstance(Class.forName(name)); // only its mappings are needed
            runner = runner.withInitializer(context -> context.getBeanFactory().registerSingleton(name, controller));
        }
        runner.run(context -> {
            assertThat(context.getBeanFactory().getSingletonNames())
                    .as("beans created at startup")
                    .doesNotContain("openApiResource", "modelConverterRegistrar");
            String path = "/api/openapi.json";
            document = new JsonMapper()
                    .readTree(context.getBean(OpenApiWebMvcResource.class)
                            .openapiJson(new MockHttpServletRequest("GET", path), path, Locale.ENGLISH));
        });
    }

    @Test
    void everyOperationSaysWhatItDoes() {
        assertThat(document.path("paths").propertyNames()).contains("/api/cases/{number}", "/api/nodes/proposals");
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
