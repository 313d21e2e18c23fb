package org.chancery.engine.signing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.task.StandardActionService;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.cases.LicenceModels;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceRegistry;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.gate.ForgedRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lying owner of a service asks an organisation to sign a record that is valid, but is not what its user has asked for (I14). */
class CommandRecordMatcherTest {

    private static final Map<String, Object> ASK_FOR_MORE =
            Map.of("verdict", "supplement", "score", 7, "reason", "Incomplete");

    private final SharedEngine engine = SharedEngine.borrow(LicenceBundles.withoutHandler(), LicenceBundles.checks());
    private final String number = engine.submit("first");
    private final String task = engine.task(AMR_LI, number);

    @AfterEach
    void close() {
        engine.close();
    }

    private ServiceCall command(String name, Object... arguments) {
        ServiceRegistry.RegisteredCommand command =
                engine.components().registry().commands().get(name);
        return new ServiceCall(command.service(), command.method(), List.of(arguments));
    }

    /** Returns the record that the leader gets by executing a command. */
    private ForgedRecord recordOf(ServiceCall command) {
        return ForgedRecord.of(
                engine.ledger.cipher(),
                engine.ledger.intercept(() -> engine.components().local().invoke(command)));
    }

    private Optional<String> compare(ServiceCall asked, ForgedRecord shown) {
        return engine.components().recordMatcher().findMismatch(shown.id(), asked, shown.opened());
    }

    private void assertRefused(ServiceCall asked, ForgedRecord shown, String mismatch) {
        assertThat(compare(asked, shown)).get().asString().contains(mismatch);
    }

    private ServiceCall decide(Map<String, Object> values) {
        return command("tasks.complete", AMR_LI, task, values);
    }

    private ServiceCall apply(Map<String, Object> values) {
        return command("cases.start", FOUNDER, "licence", values, "second");
    }

    private static Map<String, Object> with(Map<String, Object> values, String name, Object value) {
        Map<String, Object> changed = new HashMap<>(values);
        changed.put(name, value);
        return changed;
    }

    @Test
    void honestRecordsAreSigned() {
        for (ServiceCall command : List.of(
                decide(ASK_FOR_MORE),
                decide(Map.of("verdict", "grant")),
                apply(LicenceModels.application()),
                command("tasks.claim", AMR_LI, task),
                command("cases.withdraw", FOUNDER, number))) {
            assertThat(compare(command, recordOf(command))).isEmpty();
        }
    }

    @Test
    void leaderCannotChangeADecision() {
        ServiceCall asked = decide(ASK_FOR_MORE);

        assertRefused(asked, recordOf(decide(with(ASK_FOR_MORE, "verdict", "grant"))), "value of verdict");
        assertRefused(asked, recordOf(decide(with(ASK_FOR_MORE, "score", 8))), "value of score");
        assertRefused(asked, recordOf(decide(with(ASK_FOR_MORE, "reason", "Fraud"))), "personal field reason");
        assertRefused(
                asked, recordOf(decide(Map.of("verdict", "supplement", "score", 7))), "leaves out a personal field");
        assertRefused(
                asked,
                recordOf(asked)
                        .replace(
                                "\\{\"verdict\":\"supplement\"},\"set\"",
                                "{\"capital\":1,\"verdict\":\"supplement\"},\"set\""),
                "other variables");
        assertRefused(asked, recordOf(asked).replace("\"form\":\"", "\"form\":\"x"), "another form");
        assertRefused(asked, recordOf(asked).replaceInLeaf("\"time\":\"\\d{4}", "\"time\":\"2001"), "time");
    }

    @Test
    void leaderCannotMoveADecision() {
        String other = engine.task(AMR_LI, engine.submit("other"));
        ServiceCall asked = decide(ASK_FOR_MORE);

        assertRefused(asked, recordOf(command("tasks.complete", AMR_LI, other, ASK_FOR_MORE)), "another case");
        assertRefused(
                asked, recordOf(asked).replace("(\"element\":\"register\".*\"instance\":\")", "$1x"), "another task");
    }

    @Test
    void leaderCannotTurnOneCommandIntoAnother() {
        assertRefused(command("tasks.claim", AMR_LI, task), recordOf(decide(ASK_FOR_MORE)), "completes other tasks");
        assertRefused(
                apply(LicenceModels.application()),
                recordOf(command("cases.withdraw", FOUNDER, number)),
                "application-withdrawn");
        assertRefused(
                command("cases.withdraw", FOUNDER, number),
                recordOf(apply(LicenceModels.application())),
                "opens a case");
    }

    @Test
    void leaderCannotChangeOrRepeatAnApplication() {
        Map<String, Object> form = LicenceModels.application();
        ServiceCall asked = apply(form);

        assertRefused(asked, recordOf(apply(with(form, "capital", 1))), "value of capital");
        assertRefused(
                asked,
                recordOf(apply(with(form, "holders", List.of(Map.of("name", "Thief"))))),
                "personal field holders");
        assertRefused(
                asked,
                recordOf(command("cases.start", TestActors.OTHER_APPLICANT, "licence", form, "second")),
                "another applicant");
        assertThat(engine.components()
                        .recordMatcher()
                        .findMismatch(UUID.randomUUID(), asked, recordOf(asked).opened()))
                .get()
                .asString()
                .contains("repeats");
    }

    @Test
    void leaderCannotWaiveTheUsersPermissions() {
        Actor outsider = TestActors.person(AMR_LI.personId(), "amr", Actor.Role.CLERK, "amr-archive");
        ServiceCall withdrawal = command("cases.withdraw", TestActors.OTHER_APPLICANT, number);

        assertRefused(
                command("tasks.complete", outsider, task, ASK_FOR_MORE),
                recordOf(decide(ASK_FOR_MORE)),
                "would refuse");
        assertRefused(
                withdrawal,
                recordOf(command("cases.withdraw", FOUNDER, number))
                        .replace("\\{\"actor\":\\{", "{\"actor\":{\"agent\":\"x\","),
                "mandate");
    }

    @Test
    void leaderCannotOverwriteOrMisplaceAnAnswer() {
        ServiceCall asked = decide(ASK_FOR_MORE);
        ForgedRecord honest = recordOf(asked);

        assertRefused(
                asked,
                honest.withEvent("{\"facts\":{\"verdict\":\"grant\"},\"type\":\"variable\"}"),
                "overwrites verdict");
        assertRefused(
                asked,
                honest.replace(
                        "\\{\"verdict\":\"supplement\"},\"set\"",
                        "{\"reason\":\"Fraud\",\"verdict\":\"supplement\"},\"set\""),
                "other variables");
        assertRefused(asked, honest.replace("\"type\":\"variable\"", "\"instance\":\"other\",$0"), "another scope");
    }

    @Test
    void leaderCannotAddAnApprovalOrAnApplicant() {
        ServiceCall claim = command("tasks.claim", AMR_LI, task);
        ServiceCall application = apply(LicenceModels.application());

        assertRefused(
                claim,
                recordOf(claim).withEvent("{\"result\":\"APPROVED\",\"type\":\"request-closed\"}"),
                "request-closed");
        assertRefused(
                application,
                recordOf(application).withEvent("{\"for\":\"x\",\"type\":\"filed-on-behalf\"}"),
                "filed-on-behalf");
    }

    /** Returns the record of a command under the id that {@link #compare} gives to the command. */
    private ForgedRecord recordUnderOneId(ServiceCall command) {
        return CommandIdContext.runWith(UUID.randomUUID(), () -> recordOf(command));
    }

    @Test
    void leaderCannotAddAPersonalFieldToADecision() {
        Map<String, Object> withoutReason = Map.of("verdict", "supplement", "score", 7);

        assertRefused(decide(withoutReason), recordOf(decide(ASK_FOR_MORE)), "that the user has not entered");
    }

    @Test
    void leaderCannotChangeARequestOrItsAnswer() {
        engine.tasks().claim(AMR_LI, task);
        ServiceCall ask = command("standard-actions.ask-colleague", AMR_LI, task, AMR_WANG, true, "Agreed?");
        assertThat(compare(ask, recordUnderOneId(ask))).isEmpty();
        assertRefused(
                ask,
                recordUnderOneId(command("standard-actions.ask-colleague", AMR_LI, task, AMR_WANG, false, "Agreed?")),
                "member kind");

        engine.components().local().invoke(ask);
        String request = engine.service(StandardActionService.class)
                .options(AMR_LI, task)
                .requests()
                .getFirst()
                .id();
        BiFunction<StandardActionService.State, String, ServiceCall> answer =
                (result, text) -> command("standard-actions.answer", AMR_WANG, number, request, result, text);
        ServiceCall refusal = answer.apply(StandardActionService.State.REJECTED, "No");

        assertThat(compare(refusal, recordUnderOneId(refusal))).isEmpty();
        assertRefused(
                refusal, recordUnderOneId(answer.apply(StandardActionService.State.APPROVED, "No")), "member result");
        assertRefused(
                refusal, recordUnderOneId(answer.apply(StandardActionService.State.REJECTED, "Yes")), "has written");
        assertRefused(
                refusal,
                recordUnderOneId(refusal).withEvent("{\"set\":{\"name\":\"x\"},\"type\":\"entered\"}"),
                "that the user has not entered");
    }

    @Test
    void leaderCannotChangeOrAddACommentOrADocument() {
        Function<String, ServiceCall> comment =
                text -> command("documents.comment", AMR_LI, number, text, List.of(), Set.of());
        Function<String, ServiceCall> attach = text -> command(
                "documents.attach", FOUNDER, number, "", "plan.txt", text.getBytes(StandardCharsets.UTF_8), Set.of());
        for (String text : List.of("One", "Two")) { // stores the content, so that each later upload has one record
            engine.service(DocumentService.class).withdrawDocument(FOUNDER, number, (String)
                    engine.components().local().invoke(attach.apply(text)));
        }

        for (Function<String, ServiceCall> write : List.of(comment, attach)) {
            assertThat(compare(write.apply("One"), recordUnderOneId(write.apply("One"))))
                    .isEmpty();
            assertRefused(write.apply("One"), recordUnderOneId(write.apply("Two")), "has written");
        }
        assertRefused(
                comment.apply("One"),
                recordUnderOneId(comment.apply("One")).withColumn("CH_COMMENT", "ORG_", _ -> "tax"),
                "other readers");
        assertRefused(
                command("tasks.claim", AMR_LI, task), recordUnderOneId(comment.apply("One")), "writes to CH_COMMENT");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\"transitions\":[]", "\"transitionsDeflated\":\"eJyLjgUAARUAuQ\"", "\"actor\":{\"org\":\"amr\"}"
            })
    void unsignedLeafCannotHideWhatTheOpeningSays(String member) {
        ForgedRecord disguised = recordOf(decide(ASK_FOR_MORE)).replaceInLeaf("}$", "," + member + "}");

        assertThatThrownBy(disguised::opened).hasMessageContaining("belongs in its opening");
    }
}
