package org.chancery.features.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.accounts.BookFixture.COLLEAGUE;
import static org.chancery.features.accounts.BookFixture.TREASURER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.engine.LicenceNodeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.model.ModelFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.ExternalTaskService;

/** Tests that a case is paid after an approved migration, and still not on one person's word. */
class MigratedPaymentTest {

    private static final Actor ANALYST = new Actor("p-analyst", "amr", Set.of(Role.ANALYST), Set.of());
    private static final Actor OPERATOR = new Actor("p-operator", "fin", Set.of(Role.PROCESS_OPERATOR), Set.of());
    private static final Actor FOUNDER = new Actor("p-founder", "public", Set.of(Role.APPLICANT), Set.of());
    private static final String ACCOUNT = "6200000000000090";

    private static Map<String, byte[]> files(String folder) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        try (Stream<Path> all = Files.list(Path.of("../accounts/src/test/resources/grant", folder))) {
            for (Path file : all.toList()) {
                files.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
        return files;
    }

    private static void apply(BookFixture node, int amount) {
        Map<String, Object> form = Map.of("name", "马示例", "account", ACCOUNT, "amount", amount);
        node.engine.cases().start(FOUNDER, "grant", form, UUID.randomUUID().toString());
    }

    private static void approveAndSend(BookFixture node, Actor clerk) {
        node.approvals().list(clerk, "till").forEach(order -> node.approvals().approve(clerk, "till", order.id()));
        node.payments().exchange(node.bank);
    }

    @Test
    void migratedCaseIsPaidLikeOneThatBeganOnTheNewVersion(@TempDir Path directory) throws Exception {
        try (BookFixture node = new BookFixture(directory, ModelFiles.read(files("fee")))) {
            node.engine.models().deploy(ANALYST, "grant", files("grant-1"));
            BookFixture.importTransfers(node.engine, "till", List.of(BookFixture.posting("source", "fund", "100000")));
            apply(node, 11);
            node.engine.models().deploy(ANALYST, "grant", files("grant-2"));

            ProcessAdminService operations = node.engine.processAdmin();
            String batch = UUID.randomUUID().toString();
            operations.submitBatch(
                    OPERATOR,
                    batch,
                    operations.dryRun(OPERATOR, Request.migration("grant", 1, 2, Map.of())),
                    ProcessAdminService.Reason.LAW_CHANGED);
            LicenceNodeFixture.awaitCondition(
                    "it is migrated",
                    () -> operations.findBatch(OPERATOR, batch).orElseThrow().done() == 1);

            apply(node, 13);
            ExternalTaskService workers = node.engine.processEngine().getExternalTaskService();
            for (String topic : List.of("it-approve", "it-inform")) {
                assertThat(workers.fetchAndLock(9, "w").topic(topic, 60_000).execute())
                        .hasSize(2)
                        .allSatisfy(task -> workers.complete(task.getId(), "w"));
            }

            approveAndSend(node, TREASURER); // no clerk has worked on these cases
            assertThat(node.bank.totalPaidTo(ACCOUNT)).isZero();
            approveAndSend(node, COLLEAGUE);
            assertThat(node.bank.totalPaidTo(ACCOUNT)).isEqualTo("24.00");
        }
    }
}
