package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.OfficeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.conformance.CaseConformance;
import org.chancery.terminal.ExitCodes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Converts small projects and runs the results. */
class MigrateCommandTest {

    private static OfficeFixture office;

    @TempDir
    Path directory;

    @BeforeAll
    static void open(@TempDir Path data) throws Exception {
        office = new OfficeFixture(data);
    }

    @AfterAll
    static void close() throws Exception {
        office.close();
    }

    /** Migrates a project that must need no manual edit, and returns the files to deploy. */
    static Map<String, String> migrate(Path project, Path out, String... options) throws IOException {
        CommandRun run = CommandRun.of(CommandRun.prepend(
                options,
                "migrate",
                "camunda7",
                project.toString(),
                "--out=" + out,
                "--organisation=it",
                "--stacktrace"));
        assertThat(out).as(run.text()).exists();
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> written = Files.list(out)) {
            for (Path file : written.toList()) {
                files.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        assertThat(run.exit()).as(files.remove("REPORT.md")).isZero();
        return files;
    }

    @Test
    void convertedProjectRunsAndConforms() throws Exception {
        Map<String, String> files =
                migrate(Path.of("src/test/resources/camunda7"), directory.resolve("out"), "--public=count,unitPrice");
        assertThat(files.get("order.bpmn"))
                .contains("<acme:note>keep me", "acme:owner", "custom:colour")
                .doesNotContain("operaton.org");
        assertThat(files.get("order-start.form")).contains("How many?", "unitPrice");
        assertThat(directory.resolve("out/REPORT.md"))
                .content()
                .contains("com.acme.Audit", "--public address", "`drawing`", "it-ship-order")
                .doesNotContain("migrate.");

        office.deploy(files);
        String number = office.start("order", Map.of("count", 3, "unitPrice", 4, "address", "1 High Street"));
        Actor manager = new Actor("p-manager", "it", Set.of(Actor.Role.CLERK), Set.of("it-management"));
        office.node
                .tasks()
                .complete(manager, office.node.tasks().inbox(manager).getFirst().id(), Map.of("approved", true));
        assertThat(office.fetch(number, "it-ship-order")
                        .at("/0/variables/total/value")
                        .asInt())
                .as("%s", office.visited(number))
                .isEqualTo(12);
        office.work(number, "it-ship-order", "{\"shipped\":{\"value\":false}}");
        office.work(number, "it-ship-order", "{\"shipped\":{\"value\":true}}");

        assertThat(office.visited(number)).contains("approve_it-sales", "end");
        assertThat(office.check(number).verdict())
                .as("%s", office.check(number))
                .isEqualTo(CaseConformance.Verdict.CONFORMANT);
    }

    @Test
    void loopMarkerBecomesAnExplicitLoop() throws Exception {
        Files.copy(
                Path.of("../../bpm-engine/tests/src/test/resources/samples/19-foreign-models/8-standard-loop.bpmn"),
                directory.resolve("loop.bpmn"));
        office.deploy(migrate(directory, directory.resolve("out")));
        String number = office.start("p", Map.of());

        assertThat(office.visited(number))
                .contains("e")
                .filteredOn("t_body"::equals)
                .hasSize(3);
        assertThat(office.check(number).verdict())
                .as("%s", office.check(number))
                .isEqualTo(CaseConformance.Verdict.CONFORMANT);
    }

    @Test
    void expressionTasksKeepTheirMeaning() throws IOException {
        writeProcess(
                "<serviceTask id='a' c:expression='2027-01-31' c:resultVariable='day'/><serviceTask id='b' c:expression='${true}'/>");
        office.deploy(migrate(directory, directory.resolve("out")));
        String number = office.start("p", Map.of());
        assertThat(office.variable(number, "day")).isEqualTo("2027-01-31");
        assertThat(office.visited(number)).contains("e");
    }

    @Test
    void templateIsNotReadAsArithmetic() throws IOException {
        writeProcess(
                "<scriptTask id='a' scriptFormat='freemarker' c:resultVariable='day'><script>2027-01-31</script></scriptTask><task id='b'/>");
        assertThat(migrate(directory, directory.resolve("out")).get("p.bpmn"))
                .contains("it-a")
                .doesNotContain("feel");
    }

    @Test
    void formsLoseNothingSilently() throws IOException {
        writeProcess(
                "<scriptTask id='a' scriptFormat='groovy' c:resultVariable='y'><script>score > 1</script></scriptTask><userTask id='b' c:formKey='embedded:app:b.html'/>");
        Files.writeString(directory.resolve("b.html"), "<input type='checkbox' cam-variable-name='consent' required>");
        Files.writeString(directory.resolve("one.form"), "{\"id\":\"same\",\"components\":[]}");
        Files.copy(directory.resolve("one.form"), directory.resolve("two.form"));
        Map<String, String> files = migrate(directory, directory.resolve("out"));
        String report = Files.readString(directory.resolve("out/REPORT.md"));
        assertSoftly(softly -> {
            softly.assertThat(files.get("p-b.form")).contains("\"required\" : true");
            softly.assertThat(files).containsKeys("same.form", "one-form.form");
            softly.assertThat(report.split("## ")[1]).startsWith("Left to do").contains("`score`");
        });
    }

    /** Writes a process that runs the steps {@code a} and {@code b}. */
    private void writeProcess(String steps) throws IOException {
        Files.writeString(directory.resolve("p.bpmn"), """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t"
                xmlns:c="http://camunda.org/schema/1.0/bpmn"><process id="p" isExecutable="true">
                <startEvent id="s"/>%s<endEvent id="e"/><sequenceFlow id="f1" sourceRef="s" targetRef="a"/>
                <sequenceFlow id="f2" sourceRef="a" targetRef="b"/><sequenceFlow id="f3" sourceRef="b" targetRef="e"/>
                </process></definitions>""".formatted(steps));
    }

    @Test
    void reportListsWhatCannotBeConverted() throws IOException {
        Files.writeString(
                directory.resolve("order.bpmn"),
                Files.readString(Path.of("src/test/resources/camunda7/order.bpmn20.xml"))
                        .replace("approved === true", "check(order)"));
        Files.writeString(directory.resolve("broken.dmn"), "<");
        String[] command = {"migrate", "camunda7", directory.toString(), "--out=" + directory.resolve("out")};

        assertThat(CommandRun.of(command).exit()).isEqualTo(ExitCodes.NEGATIVE);
        assertThat(directory.resolve("out/REPORT.md")).content().contains("`order.bpmn yes`", "`broken.dmn`");
        assertThat(CommandRun.of(command).text()).contains("already exists");
    }
}
