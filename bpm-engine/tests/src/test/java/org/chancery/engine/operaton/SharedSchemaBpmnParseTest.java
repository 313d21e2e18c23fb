package org.chancery.engine.operaton;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.operaton.bpm.engine.impl.cfg.BpmnParseFactory;

/** Compares the validation with Operaton's own. */
class SharedSchemaBpmnParseTest {

    private static final String VALID = "valid";

    @ParameterizedTest
    @ValueSource(strings = {"<unknown/>", "<message id='1'/>", "<message id='a'/><message id='a'/>", "<message"})
    void invalidModelGetsOperatonsErrors(String content) {
        assertThat(parse(SharedSchemaBpmnParse::new, model(content)))
                .isNotEqualTo(VALID)
                .isEqualTo(parse(BpmnParse::new, model(content)));
    }

    @Test
    void doctypeIsRejected() {
        assertThat(parse(SharedSchemaBpmnParse::new, "<!DOCTYPE definitions []>" + model("")))
                .contains("DOCTYPE");
    }

    @Test
    void schemaThatAModelNamesIsNotLoaded(@TempDir Path directory) throws IOException {
        Path schema = Files.writeString(directory.resolve("other.xsd"), "not a schema");
        String model = model("""
                <message id='m'><extensionElements>
                  <x xmlns='urn:x' xmlns:xsi='http://www.w3.org/2001/XMLSchema-instance' xsi:schemaLocation='urn:x %s'/>
                </extensionElements></message>""".formatted(schema.toUri()));

        assertThat(parse(BpmnParse::new, model)).isNotEqualTo(VALID);
        assertThat(parse(SharedSchemaBpmnParse::new, model)).isEqualTo(VALID);
    }

    private static String model(String content) {
        return "<definitions xmlns='%s' targetNamespace='urn:test'>%s</definitions>"
                .formatted(BpmnParser.BPMN20_NS, content);
    }

    private static String parse(BpmnParseFactory factory, String model) {
        try {
            new BpmnParser(null, factory).createParse().sourceString(model).execute();
            return VALID;
        } catch (ProcessEngineException e) {
            return e.getMessage();
        }
    }
}
