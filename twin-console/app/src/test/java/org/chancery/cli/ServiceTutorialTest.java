package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.testkit.GeneratedPage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies the code blocks of the tutorial "Build a service" in order, and runs its offline commands. */
class ServiceTutorialTest {

    private static final Pattern BLOCK = Pattern.compile("```(\\w*)\n(.*?)```", Pattern.DOTALL);
    private static final String FIRST_COMPONENT = "(?<=\"components\": \\[)";
    private static final String END = "\\z";

    @TempDir
    private Path pack;

    @Test
    void packIsFullyDrawnAndPassesItsScenario() throws IOException {
        String page = Files.readString(GeneratedPage.repositoryRoot().resolve("docs/tutorials/build-a-service.md"));
        Iterator<String> blocks = BLOCK.matcher(page)
                .results()
                .filter(block -> !block.group(1).equals("sh"))
                .map(block -> block.group(2))
                .iterator();
        CommandRun.of("service", "new", pack.toString(), "--key=dog", "--title=Dog licence", "--department=amr");

        edit("dog-start.form", FIRST_COMPONENT, blocks.next());
        Files.writeString(pack.resolve("dog-fee.dmn"), blocks.next());
        Files.writeString(pack.resolve("dogs.register"), blocks.next());
        edit("dog.bpmn", "<bpmn:incoming>f-grant</bpmn:incoming>", "");
        edit("dog.bpmn", "(?<=sourceRef=\"decided\" targetRef=\")issuePermit", "readDate");
        edit("dog.bpmn", "(?=</bpmn:process>)", blocks.next());
        assertThat(CommandRun.of("service", "check", pack.toString()).text())
                .contains("lacks texts", "Errors: 2.", "warning: readDate: This is not in the diagram");

        edit("dog.bpmn", "(?s)<bpmndi:BPMNShape.*</bpmndi:BPMNEdge>", blocks.next());
        edit("dog_en.properties", END, blocks.next());
        edit("dog_zh_CN.properties", END, blocks.next());
        Files.writeString(pack.resolve("scenarios/dog-granted.scenario"), blocks.next());
        assertThat(blocks).isExhausted();
        edit("scenarios/dog-granted.scenario", END, """
                the applicant files as usual but
                    chip = 2
                amr does examine
                    decision = grant
                it is 2027-12-02 09:00
                the document licence is EXPIRED
                """);

        assertThat(run("test")).contains("Errors: 0. Warnings: 0.", "1 passed, 0 failed");
    }

    private String run(String command) {
        CommandRun run = CommandRun.of("service", command, pack.toString());
        assertThat(run.exit()).as(run.text()).isZero();
        return run.text();
    }

    private void edit(String file, String pattern, String replacement) throws IOException {
        String text = Files.readString(pack.resolve(file));
        assertThat(text).containsPattern(pattern);
        Files.writeString(pack.resolve(file), text.replaceFirst(pattern, Matcher.quoteReplacement(replacement)));
    }
}
