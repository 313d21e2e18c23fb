package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.chancery.cli.CommandRun;
import org.chancery.engine.LicenceNodeFixture;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.Consortium;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Officers enrol one organisation on a running node. The ledger page then shows it, its signatures and what it rejects. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class ConsortiumBrowserIT {

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @TempDir
    Path data;

    @TempDir
    Path desk;

    @Test
    void ledgerPageShowsMembersSignaturesAndRejectedRecords() throws Exception {
        try (ConsoleFixture console = new ConsoleFixture(data)) {
            Ledger ledger = console.bean(Engine.class).ledger();
            enrol(ledger);
            RegistrationCaseFixture.submit(console, RegistrationCaseFixture.COMPANY);
            appendInvalidRecord(ledger);

            Page auditor = console.openAs("auditor", "en", ColorScheme.LIGHT, 1280, 800);
            auditor.navigate("ledger");
            assertThat(auditor.getByRole(AriaRole.TABLE, new Page.GetByRoleOptions().setName("Member organisations")))
                    .containsText("city-hall");
            assertThat(auditor.getByText("unreadable: ")).isVisible();
            assertThat(auditor.getByText("signed by city-hall").first()).isVisible();
            screens.check(auditor, "ledger-consortium", "en");

            Page citizen = console.openAs("founder", "zh-CN", ColorScheme.DARK, 390, 800);
            citizen.navigate("ledger");
            assertThat(citizen.getByText("不符合该事项的流程模型。")).isVisible();
            assertThat(citizen.getByText("unreadable: ")).hasCount(0);
            assertThat(citizen.getByText("由 city-hall 签署")).hasCount(0);
            screens.check(citizen, "ledger-consortium", "zh-CN");

            assertThat(screens.findings()).isEmpty();
            assertThat(console.browserErrors).isEmpty();
        }
    }

    private void enrol(Ledger ledger) throws Exception {
        StringBuilder roster = new StringBuilder(
                "chancery-members v1\nlog chancery.local/main\nnumber 1\nrules 1\nmember city-hall\nhost hall.example\n");
        roster.append(CommandRun.of("members", "nodes", "--data=" + data).text());
        List.of("public", "amr", "audit")
                .forEach(code -> roster.append("department ").append(code).append('\n'));
        for (String name : List.of("first", "second")) {
            roster.append("officer ")
                    .append(LogKeyAdmin.loadOrCreateOfficerKey(new LogKeyAdmin.Officer(name, desk.resolve(name))))
                    .append('\n');
        }
        Path file = Files.writeString(desk.resolve("members.txt"), roster);

        assertThat(sign(file, "first")).contains("city-hall: still needs signatures");
        assertThat(sign(file, "second")).contains("city-hall: signed");
        Files.copy(file, data.resolve("members.txt"));
        LicenceNodeFixture.awaitCondition(
                "the roster",
                () -> ledger.consortium().flatMap(Consortium::roster).isPresent());
    }

    private String sign(Path file, String officer) {
        return CommandRun.of("members", "sign", file.toString(), "--officer=" + officer + "=" + desk.resolve(officer))
                .text();
    }

    private static void appendInvalidRecord(Ledger ledger) {
        UUID id = UUID.randomUUID();
        String record = "{\"id\":\"%s\",\"kind\":\"business\",\"time\":\"never\",\"transitions\":[],\"v\":4}"
                .formatted(RecordId.format(id));
        assertThatThrownBy(() -> ledger.append(
                        new LedgerEntry(id, record.getBytes(StandardCharsets.UTF_8), new byte[0]),
                        ledger.writableTerm().orElseThrow()))
                .isInstanceOf(LedgerException.Invalid.class);
    }
}
