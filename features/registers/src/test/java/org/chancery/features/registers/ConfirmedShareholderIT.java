package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.console.RegistrationCaseFixture.FOUNDER_NAME;
import static org.chancery.console.RegistrationCaseFixture.FOUNDER_NUMBER;
import static org.chancery.console.RegistrationCaseFixture.actor;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.api.cases.CaseService.Field.Verification;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A registrar sees which rows of a list of persons match the verified account of the applicant or of a party. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class ConfirmedShareholderIT {

    private static final String BUYER_NUMBER = "650102199208154026";

    @Test
    void rowIsVerifiedOnlyWithTheNameAndNumberOfSomeoneInTheCase(@TempDir Path data) {
        try (ConsoleFixture console = new ConsoleFixture(data)) {
            Map<String, Object> application = new HashMap<>(RegistrationCaseFixture.application("乌鲁木齐胡杨软件有限公司"));
            application.put("confirmWay", "online");
            application.put(
                    "naturalShareholders",
                    List.of(
                            row(FOUNDER_NAME, FOUNDER_NUMBER, "60"),
                            row("何雨桐", BUYER_NUMBER, "30"),
                            row("马示例", BUYER_NUMBER, "10")));
            String number = RegistrationCaseFixture.submit(console, application);
            PartyService parties = console.bean(Engine.class).service(PartyService.class);
            List<String> invitations = parties.list(actor(console, "founder"), number).stream()
                    .flatMap(party -> party.invitation().stream())
                    .toList();
            parties.join(actor(console, "buyer"), number, invitations.getFirst());
            parties.join(actor(console, "resident"), number, invitations.getLast());
            confirm(
                    console,
                    "buyer",
                    number,
                    Map.of("person1Name", "何雨桐", "person1Id", BUYER_NUMBER, "person1Answer", "confirm"));
            confirm(
                    console,
                    "resident",
                    number,
                    Map.of("person2Name", "周晓兰", "person2Id", "65010219900307708X", "person2Answer", "confirm"));
            RegistrationCaseFixture.confirmAtCounter(console, number);

            Page page = console.openAs("registrar", "en", ColorScheme.LIGHT, 1280, 800);
            page.locator(".task-name").click();
            page.locator(".task-summary").waitFor();

            assertThat(console.bean(Engine.class)
                            .cases()
                            .view(actor(console, "registrar"), number)
                            .fields())
                    .filteredOn(field -> field.name().startsWith("naturalShareholders["))
                    .map(Field::verification)
                    .containsExactly(Verification.VERIFIED, Verification.VERIFIED, Verification.TYPED);
            assertThat(page.locator(".identity-value:has-text('Share')").innerText())
                    .contains("Typed, not verified");
        }
    }

    private static void confirm(ConsoleFixture console, String party, String number, Map<String, Object> values) {
        UserTaskService tasks = console.bean(Engine.class).tasks();
        tasks.complete(
                actor(console, party),
                tasks.inbox(actor(console, party), number).getFirst().id(),
                values);
    }

    private static Map<String, String> row(String name, String number, String share) {
        return Map.of("shareholderName", name, "shareholderId", number, "shareholderShare", share);
    }
}
