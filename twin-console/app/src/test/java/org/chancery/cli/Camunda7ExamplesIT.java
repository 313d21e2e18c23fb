package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.camunda.bpm.client.ExternalTaskClient;
import org.camunda.bpm.client.interceptor.auth.BasicAuthProvider;
import org.chancery.Application;
import org.chancery.console.ConsoleFixture;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Migrates Operaton's invoice example and Camunda's quickstart, and runs them unedited with Camunda's client until the
 * witnesses certify the cases. Run it with {@code ./chancery bench camunda7 DIR}.
 */
@Tag(Suite.BENCHMARK)
class Camunda7ExamplesIT {

    private static final List<Map<String, Object>> RECEIVED = new CopyOnWriteArrayList<>();

    @TempDir
    static Path directory;

    private static ConfigurableApplicationContext application;
    private static Engine engine;
    private static ExternalTaskClient client;

    @BeforeAll
    static void open() {
        application = SpringApplication.run(
                Application.class,
                "--server.port=0",
                "--spring.profiles.active=demo",
                "--chancery.data=" + directory.resolve("data"),
                "--chancery.direct-deployment=true");
        engine = application.getBean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        engine.organisation()
                .enrol(Stream.of("it", "it-accounting", "it-sales", "it-management")
                        .map(Camunda7ExamplesIT::clerk)
                        .toList());
        client = ExternalTaskClient.create()
                .baseUrl("http://localhost:" + application.getEnvironment().getProperty("local.server.port")
                        + "/engine-rest")
                .addInterceptor(new BasicAuthProvider(DemoAccounts.WORKER, DemoAccounts.PASSWORD))
                .asyncResponseTimeout(2_000)
                .disableBackoffStrategy()
                .build();
        for (String topic : List.of("it-charge-card", "it-archive-invoice-service")) {
            client.subscribe(topic)
                    .handler((task, service) -> {
                        RECEIVED.add(task.getAllVariables());
                        service.complete(task);
                    })
                    .open();
        }
    }

    @AfterAll
    static void close() {
        client.stop();
        application.close();
    }

    @Test
    void quickstart() throws IOException {
        deploy("quickstart", "amount,item");
        awaitCertificate(start("payment-retrieval", Map.of("amount", 555, "item", "item-abc")));
        awaitCertificate(start("payment-retrieval", Map.of("amount", 1200, "item", "item-xyz")));
        awaitCertificate(start("payment-retrieval", Map.of("amount", 1300, "item", "item-abc")));

        assertThat(RECEIVED)
                .containsExactly(
                        Map.of("amount", 555L, "item", "item-abc"), Map.of("amount", 1200L, "item", "item-xyz"));
    }

    @Test
    void invoice() throws IOException {
        deploy("invoice", "invoiceNumber");
        String small = start(
                "invoice",
                Map.of("creditor", "Pizza", "amount", 30.5, "invoiceCategory", "Misc", "invoiceNumber", "I-1"));
        assertThat(engine.tasks().inbox(clerk("it-management"))).isEmpty();
        complete("it-sales", Map.of("approved", false));
        complete("it", Map.of("reviewer", "mary"));
        complete("it", Map.of("clarified", true, "invoiceNumber", "I-1"));
        complete("it-accounting", Map.of("approved", true));
        complete("it-accounting", Map.of());
        awaitCertificate(small);

        String large = start(
                "invoice",
                Map.of("creditor", "Pizza", "amount", 5000, "invoiceCategory", "Misc", "invoiceNumber", "I-2"));
        assertThat(engine.tasks().inbox(clerk("it-sales"))).isEmpty();
        complete("it-management", Map.of("approved", true));
        complete("it-accounting", Map.of());
        awaitCertificate(large);
        assertThat(RECEIVED).containsExactly(Map.of("invoiceNumber", "I-1"), Map.of("invoiceNumber", "I-2"));
    }

    private static void deploy(String project, String publicFields) throws IOException {
        Path out = directory.resolve(project);
        Map<String, String> files = MigrateCommandTest.migrate(
                Path.of(System.getProperty("chancery.projects"), project), out, "--public=" + publicFields);
        System.out.println(Files.readString(out.resolve("REPORT.md")));
        engine.models().deploy(actor("analyst"), project, ModelFiles.of(files).resources());
        RECEIVED.clear();
    }

    private static String start(String service, Map<String, Object> form) {
        return engine.cases().start(actor("founder"), service, form, service + form.get("amount"));
    }

    private static void complete(String group, Map<String, Object> form) {
        assertThat(engine.tasks().inbox(clerk(group)))
                .singleElement()
                .satisfies(task -> engine.tasks().complete(clerk(group), task.id(), form));
    }

    private static void awaitCertificate(String number) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    var certification = engine.certifications().get(actor("auditor"), number);
                    assertThat(certification.state())
                            .as("%s", certification.findings())
                            .isEqualTo(CaseCertificationService.State.CERTIFIED);
                });
    }

    private static Actor clerk(String group) {
        return new Actor("p-" + group, "it", Set.of(Actor.Role.CLERK), Set.of(group));
    }

    private static Actor actor(String name) {
        return engine.accounts().findByUsername(name).orElseThrow().actor();
    }
}
