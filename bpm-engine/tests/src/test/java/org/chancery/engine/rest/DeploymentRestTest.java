package org.chancery.engine.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.rest.RestServerFixture.json;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.apache.catalina.LifecycleException;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests deployment through Operaton's REST API, which accepts only models that pass the guard. */
@EachDatabase
class DeploymentRestTest {

    @TempDir
    private static Path directory;

    private static SharedEngine fixture;
    private static RestServerFixture server;

    @BeforeAll
    static void start() throws LifecycleException {
        fixture = SharedEngine.borrow();
        EngineRestServletSetup parts = new EngineRestServletSetup(
                RestShardRegistry.single(new RestShard(fixture.engine, fixture.tasks(), new DisclosureGate())),
                fixture.cases(),
                fixture.service(ReleaseService.class));
        server = new RestServerFixture(parts.servlet(), parts.filter(), parts.listener(), directory);
    }

    @AfterAll
    static void stop() throws LifecycleException {
        server.close();
        fixture.close();
    }

    @Test
    void hostileModelIsRejectedAndItsElementsAreReported() throws Exception {
        String model =
                "<definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:camunda='http://camunda.org/schema/1.0/bpmn'"
                        + " targetNamespace='t'><process id='evil' isExecutable='true'><serviceTask id='t' camunda:class='java.lang.Runtime'/></process></definitions>";
        HttpResponse<String> rejected = deploy("analyst", "evil.bpmn", model);
        assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(403);
        assertThat(json(rejected).path("problems").path(0).path("element").asString())
                .isEqualTo("t");
        assertThat(json(rejected).path("problems").path(0).path("reason").asString())
                .isEqualTo("model.class");
        assertThat(deploy("li", "evil.bpmn", model).statusCode()).isEqualTo(403);
        HttpResponse<String> good = deploy("analyst", "note_en.properties", "title=x");
        assertThat(good.statusCode()).as(good.body()).isEqualTo(200);
        assertThat(json(good).path("id").asString()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "name=\"deployment-activation-time\", 2099-01-01T00:00:00.000+0000, deployment-activation-time",
        "name=\"deployment-activation-time\"; filename=\"a.form\", 2099-01-01T00:00:00.000+0000, deployment-activation-time",
        "name=\"deployment-name\"; filename=\"a.form\", x, deployment-name",
        "name=\"note\", x, note",
    })
    void partOfADeploymentThatIsNotOfferedIsRejectedByName(String part, String content, String name) throws Exception {
        long before =
                fixture.engine.getRepositoryService().createDeploymentQuery().count();
        HttpResponse<String> rejected = deploy(
                "analyst",
                "other_en.properties",
                "title=x",
                "--b\r\nContent-Disposition: form-data; " + part + "\r\n\r\n" + content + "\r\n");
        assertThat(rejected.statusCode()).as(rejected.body()).isEqualTo(403);
        assertThat(json(rejected).path("reason").asString()).isEqualTo("rest.deployment-part");
        assertThat(json(rejected).path("message").asString()).contains("'" + name + "'", "Nothing was deployed");
        assertThat(fixture.engine.getRepositoryService().createDeploymentQuery().count())
                .isEqualTo(before);
    }

    /** Each {@code LONG} stands for a name of 260 characters. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            LONG.bpmn          | ``                                     | ``                | model.file-name-length
            LONG_en.properties | title=x                                | ``                | model.file-name-length
            a.form             | {"id":"LONG","components":[]}          | ``                | model.name-length
            a.bpmn             | camunda:candidateStarterGroups='a,LONG' | ``               | model.name-length
            a.bpmn             | LONG                                   | ``                | model.name-length
            a.bpmn             | camunda:candidateStarterUsers='LONG'   | ``                | model.name-length
            a.bpmn             | ``                                     | deployment-source | model.deployment-name-length
            a.bpmn             | ``                                     | deployment-name   | model.deployment-name-length
            """)
    void nameThatWouldOverflowAColumnIsRefusedWithItsLimit(String file, String text, String part, String reason)
            throws Exception {
        String name = "n".repeat(260);
        String content = !file.endsWith(".bpmn")
                ? text
                : """
                <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' targetNamespace='t'
                  xmlns:camunda='http://camunda.org/schema/1.0/bpmn'><process id='long' isExecutable='true' %s>
                  <startEvent id='s'/><sequenceFlow id='f' sourceRef='s' targetRef='e'/>
                  <serviceTask id='e' camunda:type='external' camunda:topic='it-work'><extensionElements>
                    <camunda:properties><camunda:property name='workerResults' value='%s'/></camunda:properties>
                  </extensionElements></serviceTask>
                </process></definitions>""".formatted(text.contains("=") ? text : "", text.equals("LONG") ? text : "x");
        HttpResponse<String> refused = deploy(
                "analyst",
                file.replace("LONG", name),
                content.replace("LONG", name),
                part.isEmpty()
                        ? ""
                        : "--b\r\nContent-Disposition: form-data; name=\"" + part + "\"\r\n\r\n" + name + "\r\n");
        assertThat(refused.statusCode()).as(refused.body()).isEqualTo(403);
        assertThat(refused.body()).contains('"' + reason + '"', "255");
    }

    @Test
    void documentedPartsOfADeploymentAreAccepted() throws Exception {
        HttpResponse<String> deployed = deploy(
                "analyst",
                "third_en.properties",
                "title=y",
                "--b\r\nContent-Disposition: form-data; name=\"deployment-source\"\r\n\r\ns\r\n"
                        + "--b\r\nContent-Disposition: form-data; name=\"enable-duplicate-filtering\"\r\n\r\ntrue\r\n"
                        + "--b\r\nContent-Disposition: form-data; name=\"deploy-changed-only\"\r\n\r\nfalse\r\n");
        assertThat(deployed.statusCode()).as(deployed.body()).isEqualTo(200);
        assertThat(json(deployed).path("source").asString()).isEqualTo("s");
        HttpResponse<String> other = server.call("analyst", "POST", "/deployment/create", "{}");
        assertThat(other.statusCode()).isEqualTo(415);
        assertThat(json(other).path("reason").asString()).isEqualTo("rest.not-multipart");
    }

    private static HttpResponse<String> deploy(String user, String file, String content) throws Exception {
        return deploy(user, file, content, "");
    }

    private static HttpResponse<String> deploy(String user, String file, String content, String parts)
            throws Exception {
        String body = "--b\r\nContent-Disposition: form-data; name=\"deployment-name\"\r\n\r\nd\r\n" + parts
                + "--b\r\nContent-Disposition: form-data; name=\"data\"; filename=\"" + file + "\"\r\n"
                + "Content-Type: application/octet-stream\r\n\r\n" + content + "\r\n--b--\r\n";
        return server.send(server.request(user, "/deployment/create")
                .header("Content-Type", "multipart/form-data; boundary=b")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }
}
