package org.chancery.engine.cases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.fixtures.TestActors.ANALYST;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.Map;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.EngineException.ModelRefused;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestFiles;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** Tests that a malformed deployment file cannot break pages for all users. */
@EachDatabase
class BrokenDeploymentTest {

    private static final String PROCESS = "<definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL'"
            + " targetNamespace='t'><process id='new' isExecutable='true'><startEvent id='s'/>"
            + "<sequenceFlow id='f' sourceRef='s' targetRef='e'/><endEvent id='e'/></process></definitions>";

    private SharedEngine fixture;

    @BeforeEach
    void open() {
        fixture = SharedEngine.borrow();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        new_en.properties | title=\\u12                               | model.texts
        new.form          | []                                          | form.malformed
        new.dmn           | <definitions>                               | model.malformed
        new.dmn           | <rubbish/>                                  | model.dmn
        new.dmn           | <definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/' id='d' name='d' namespace='n'><decision id='e' name='e'><decisionTable id='t' hitPolicy='NONE'/></decision></definitions> | model.dmn
        """)
    void unreadableFileIsRejectedAndPagesStillWork(String file, String content, String code) {
        long before =
                fixture.engine.getRepositoryService().createDeploymentQuery().count();
        Map<String, byte[]> files = TestFiles.files("new.bpmn", PROCESS, file, content);
        assertThatThrownBy(() -> fixture.models().deploy(ANALYST, "new", files))
                .isInstanceOfSatisfying(
                        ModelRefused.class,
                        rejection -> assertThat(rejection.findings())
                                .extracting(ModelRefused.Finding::resource, ModelRefused.Finding::code)
                                .containsExactly(tuple(file, code)));
        assertThat(fixture.engine.getRepositoryService().createDeploymentQuery().count())
                .isEqualTo(before);
        assertThat(fixture.models().services()).isNotEmpty();
    }

    /** An unreadable message bundle (deployed before validation, or altered in the database) falls back to ids. */
    @Test
    void unreadableDeployedTextsAreTreatedAsEmpty() throws Exception {
        try (Connection connection = fixture.connection();
                PreparedStatement sql = connection.prepareStatement(
                        "update ACT_GE_BYTEARRAY set BYTES_ = ? where NAME_ = 'licence_en.properties'")) {
            sql.setBytes(1, "title=Other\nsummary=\\u12".getBytes(UTF_8));
            assertThat(sql.executeUpdate()).isEqualTo(1);
        }
        ModelService fresh =
                new DefaultModelService(fixture.engine, new CommandTransactionRunner((ProcessEngineConfigurationImpl)
                        fixture.engine.getProcessEngineConfiguration()));
        ModelService.Service service = fresh.services().getFirst();
        assertThat(service.titles()).containsEntry("en", "Licence").containsEntry("zh-CN", "营业执照");
        assertThat(fresh.texts(service.definitionId(), "en")).isEmpty();
    }
}
