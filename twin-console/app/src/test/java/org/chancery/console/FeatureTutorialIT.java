package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.chancery.cli.ChanceryCommand;
import org.chancery.ledger.PortAllocator;
import org.chancery.testkit.GeneratedPage;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestJvm;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the files of the tutorial "Add a feature module" and runs a node with them. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class FeatureTutorialIT {

    private static final Pattern FILE =
            Pattern.compile("`features/announcements/src/main/\\w+/(\\S+)`\n\n```\\w*\n(.*?)```", Pattern.DOTALL);

    @TempDir
    private Path directory;

    @Test
    void moduleAddsATableACommandAndAScreen() throws Exception {
        compileTutorial();
        int port = PortAllocator.next();
        Process node = chancery("run", "--empty", "--port=" + port);
        try (ConsoleFixture console = ConsoleFixture.connectTo(port)) {
            await().atMost(Duration.ofMinutes(5)).until(() -> !node.isAlive() || output().contains("Ctrl-C"));
            assertThat(output()).contains("Chancery is ready");

            Page admin = console.openAs("admin", "en", ColorScheme.LIGHT, 1280, 800);
            admin.locator(".navigation").getByText("Announcements").click();
            BrowserRetry.press(admin, "Publish", admin.getByText("Enter 1 to 200 characters"));
            admin.locator("#announcement").fill("Closed on Monday");
            BrowserRetry.press(admin, "Publish", admin.getByText("Closed on Monday"));

            Page citizen = console.openAs("founder");
            citizen.navigate("announcements");
            assertThat(citizen.locator(".screen")).containsText("Closed on Monday");
            BrowserRetry.press(citizen, "发布", citizen.getByText("只有管理员可以发布公告"));
            assertThat(console.browserErrors).isEmpty();
        } finally {
            node.destroy();
            node.waitFor();
        }

        int audit = chancery("audit").waitFor();
        assertThat(audit).as(output()).isZero();
    }

    private void compileTutorial() throws IOException {
        String page =
                Files.readString(GeneratedPage.repositoryRoot().resolve("docs/tutorials/add-a-feature-module.md"));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", featureClassPath()));
        for (MatchResult block : FILE.matcher(page).results().toList()) {
            Path file = directory.resolve("module").resolve(block.group(1));
            Files.createDirectories(file.getParent());
            Files.writeString(file, block.group(2));
            if (file.toString().endsWith(".java")) {
                arguments.add(file.toString());
            }
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(status).as(errors.toString()).isZero();
    }

    /** Of the console, a feature compiles against the kit alone. */
    private String featureClassPath() {
        return Stream.of(classPath().split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*twin-console.(app|screens|portal).*"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private String classPath() {
        return System.getProperty("java.class.path") + File.pathSeparator + directory.resolve("module");
    }

    private Process chancery(String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(TestJvm.command(ChanceryCommand.class, "-cp", classPath()));
        builder.command().addAll(List.of(arguments));
        builder.command().add("--data=" + directory.resolve("data"));
        return builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
    }

    private String output() throws IOException {
        return Files.readString(directory.resolve("output"));
    }
}
