package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.casework.Workbench.AMR_LI;
import static org.chancery.engine.casework.Workbench.AMR_WANG;
import static org.chancery.engine.casework.Workbench.AUDITOR;
import static org.chancery.engine.casework.Workbench.OFFICER;
import static org.chancery.engine.casework.Workbench.SECOND_OFFICER;
import static org.chancery.engine.casework.Workbench.STRANGER;
import static org.chancery.engine.casework.Workbench.TAX_ZHAO;
import static org.chancery.engine.casework.Workbench.person;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Papers.Comment;
import org.chancery.engine.Papers.Content;
import org.chancery.engine.Papers.Document;
import org.chancery.engine.Papers.Draft;
import org.chancery.engine.Papers.Internal;
import org.chancery.engine.Papers.InternalStatus;
import org.chancery.engine.Papers.Mention;
import org.chancery.engine.Papers.State;
import org.chancery.engine.Papers.Type;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Judge;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drafts, documents, comments and the internal status on a gated node: who may, what is told, what erasure leaves. */
@EachDatabase
class PapersTest {

    private static final int LARGEST = 1_200_000;
    private static final byte[] PDF = pdf("住所证明", 100);

    @TempDir
    private static Path folder;

    private static LicenceNode node;
    private static Engine engine;
    private static Papers papers;

    private final Actor applicant = person("p-" + UUID.randomUUID(), "public", Role.APPLICANT);
    private String number;
    private String task;

    @BeforeAll
    static void begin() {
        node = new LicenceNode(folder);
        start();
    }

    private static void start() {
        DocumentRules rules = new DocumentRules(LARGEST, 3, Set.of(Type.PDF, Type.OFD), Optional.of(PapersTest::scan));
        engine = EngineNode.start(node.config(LicenceParts.withPersons()).taking(rules), node.ledger, node.keys);
        papers = engine.workplace().papers();
    }

    private static Optional<String> scan(byte[] content) throws IOException {
        String text = new String(content, StandardCharsets.ISO_8859_1);
        if (text.contains("hangs")) {
            throw new IOException("no answer");
        }
        return text.contains("worm") ? Optional.of("Test.Worm") : Optional.empty();
    }

    /** Whatever was done here, the database is the ledger's, and the witnesses' judge has nothing to say. */
    @AfterAll
    static void end() {
        try (Engine closing = engine) {
            LicenceNode.agrees(closing);
            Judge judge = closing.judge();
            for (long leaf = 0; leaf < leaves(); leaf++) {
                assertThat(judge.judge(leaf, node.ledger.leaf(leaf).publicPart()))
                        .isEmpty();
            }
        }
    }

    @BeforeEach
    void file() {
        Map<String, Object> form = new HashMap<>(LicenceParts.application());
        form.put("plans", "奶制品");
        number = engine.cases().start(applicant, "licence", form, "key");
        task = task(AMR_LI);
    }

    @Test
    void aDraftIsTheHoldersAloneIsNotValidatedAndLeavesTheCaseAsItIs() {
        Map<String, Object> half = Map.of("score", "not a number", "reason", "还在核对");
        refused("paper.holder-only", () -> papers.saveDraft(AMR_LI, task, half));
        engine.tasks().claim(AMR_LI, task);
        Map<String, Object> given = engine.tasks().open(AMR_LI, task).values();
        List<Cases.Step> trail = engine.cases().trail(applicant, number);

        papers.saveDraft(AMR_LI, task, Map.of("score", "not a number", "reason", "还在核对", "company", "read only"));
        long saved = leaves();
        papers.saveDraft(AMR_LI, task, half);

        assertThat(leaves()).as("the same again is no record").isEqualTo(saved);
        assertThat(draft(AMR_LI)).isEqualTo(half);
        assertThat(engine.tasks().open(AMR_LI, task).values()).isEqualTo(given);
        assertThat(engine.cases().trail(applicant, number)).isEqualTo(trail);
        refused("paper.holder-only", () -> papers.draft(AMR_WANG, task));
        refused("paper.holder-only", () -> papers.saveDraft(AMR_WANG, task, half));
        refused("task.other-department", () -> papers.draft(TAX_ZHAO, task));
        refused("paper.draft-too-long", () -> papers.saveDraft(AMR_LI, task, Map.of("reason", "x".repeat(200_000))));
    }

    @Test
    void aDraftOutlivesGivingBackAndEndsWithItsTask() throws SQLException {
        engine.tasks().claim(AMR_LI, task);
        papers.saveDraft(AMR_LI, task, Map.of("reason", "李的草稿"));
        engine.tasks().release(AMR_LI, task);
        engine.tasks().claim(AMR_WANG, task);
        assertThat(draft(AMR_WANG)).isEmpty();
        papers.saveDraft(AMR_WANG, task, Map.of("reason", "王的草稿"));
        engine.tasks().release(AMR_WANG, task);
        engine.tasks().claim(AMR_LI, task);
        assertThat(draft(AMR_LI)).isEqualTo(Map.of("reason", "李的草稿"));
        assertThat(rows("CH_DRAFT", "TASK_ID_", task)).isEqualTo(2);

        grant();

        assertThat(rows("CH_DRAFT", "TASK_ID_", task)).isZero();
    }

    @Test
    void aDeputyGoesOnFromTheDraftOfWhoIsAbsent() {
        Actor absent = person("p-" + UUID.randomUUID(), "amr", Role.CLERK, "amr");
        Actor deputy = person("p-" + UUID.randomUUID(), "amr", Role.CLERK, "amr");
        Duties duties = engine.workplace().duties();
        duties.enrol(List.of(absent, deputy));
        engine.tasks().claim(absent, task);
        papers.saveDraft(absent, task, Map.of("reason", "一半"));
        refused("paper.holder-only", () -> papers.draft(deputy, task));

        Instant now = Instant.now();
        duties.substitute(
                absent, new Duties.Cover(absent.personId(), deputy.personId(), now, now.plusSeconds(3600), Set.of()));

        assertThat(draft(deputy)).isEqualTo(Map.of("reason", "一半"));
        papers.saveDraft(deputy, task, Map.of("reason", "一半，另一半"));
        assertThat(draft(deputy)).isEqualTo(Map.of("reason", "一半，另一半"));
        assertThat(draft(absent)).isEqualTo(Map.of("reason", "一半"));
    }

    @Test
    void aDraftThatIsSavedWhileItsTaskIsCompletedIsNotLeftBehind() throws Exception {
        for (int round = 0; round < 6; round++) {
            number = engine.cases().start(applicant, "licence", LicenceParts.application(), "race " + round);
            task = task(AMR_LI);
            engine.tasks().claim(AMR_LI, task);
            List<String> outcomes = race(this::grant, () -> papers.saveDraft(AMR_LI, task, Map.of("reason", "迟到")));
            assertThat(outcomes.getFirst()).isEqualTo("done");
            assertThat(rows("CH_DRAFT", "TASK_ID_", task)).isZero();
        }
    }

    @Test
    void erasingAPersonTakesTheirPartOfADraftAndAllThatMayBeAboutThem() {
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "supplement"));
        task = task(applicant);
        papers.saveDraft(applicant, task, Map.of("plans", "改做酸奶", "holders", List.of(Map.of("name", "阿依古丽"))));
        String document = papers.attach(applicant, number, "阿依古丽.pdf", PDF);
        papers.comment(AMR_LI, number, "阿依古丽的证件不清楚", List.of());

        erase("holders[0]");

        assertThat(draft(applicant)).isEqualTo(Map.of("plans", "改做酸奶"));
        assertThat(papers.folder(applicant, number).documents())
                .extracting(Document::state, Document::name)
                .containsExactly(tuple(State.ERASED, ""));
        refused("paper.not-shown", () -> papers.content(applicant, number, document));
        papers.comment(AMR_LI, number, "继续办理", List.of());
        assertThat(internal(AMR_LI).comments())
                .extracting(Comment::state, Comment::text)
                .containsExactlyInAnyOrder(tuple(State.ERASED, ""), tuple(State.SHOWN, "继续办理"));

        erase("plans");
        assertThat(draft(applicant)).isEmpty();
    }

    /** The ledger keeps the draft's ciphertext when the task has ended, and they may be erased then. */
    @Test
    void aDraftIsSealedAlsoForWhomItsListBringsIntoTheCase() throws Exception {
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "supplement"));
        task = task(applicant);
        List<String> before = persons();
        Map<String, Object> form = Map.of("plans", "改做酸奶", "holders", List.of(Map.of("name", "新来的股东")));
        papers.saveDraft(applicant, task, form);
        byte[] row;
        try (Connection connection = TrialDatabase.connect(node.where())) {
            String sql = "select SEALED_ from CH_DRAFT where TASK_ID_ = ?";
            row = Sql.ask(connection, sql, found -> found.getBytes(1), task).getFirst();
        }

        engine.tasks().complete(applicant, task, form);

        byte[] holders = new ObjectMapper().readTree(row).path("holders").binaryValue();
        String sealedFor = new String(holders, StandardCharsets.ISO_8859_1); // it begins with their ids
        assertThat(persons())
                .filteredOn(person -> !before.contains(person))
                .hasSize(1)
                .allMatch(sealedFor::contains);
    }

    private List<String> persons() {
        return engine.erasures().persons(OFFICER, number).stream()
                .map(Erasures.Person::id)
                .toList();
    }

    @Test
    void aDocumentIsKeptOnceIsBoundToItsRecordAndOutlivesTheDatabase() throws Exception {
        byte[] large = pdf("large", LARGEST);
        String id = papers.attach(applicant, number, "C:\\scans\\lease.exe", large);
        papers.attach(AMR_LI, number, "copy.PDF", large);
        refused("paper.attached-already", () -> papers.attach(applicant, number, "again.pdf", large));
        assertThat(rows("CH_CONTENT", "CASE_NUMBER_", number)).as("parts").isEqualTo(2);

        engine.close();
        node.loseDatabase();
        start();

        Content content = papers.content(AMR_LI, number, id);
        assertThat(content.bytes()).isEqualTo(large);
        assertThat(content.name()).isEqualTo("lease.exe.pdf");
        Document document = papers.folder(applicant, number).documents().getFirst();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(HexFormat.of().parseHex(document.salt()), "HmacSHA256"));
        String commitment = Base64.getUrlEncoder().withoutPadding().encodeToString(mac.doFinal(large));
        long leaf = node.ledger.find(RecordId.parse(id)).orElseThrow().index();
        assertThat(engine.cases().receipt(applicant, number, leaf).text()).isNotEmpty();
        assertThat(told(leaf)).contains("\"attached\"", commitment).doesNotContain("lease");
        assertThat(document.scanned()).isTrue();
    }

    @Test
    void whatIsRefusedLeavesNoRecord() {
        long before = leaves();
        refused("paper.too-large", () -> papers.attach(applicant, number, "a.pdf", pdf("", LARGEST + 1)));
        refused("paper.wrong-type", () -> papers.attach(applicant, number, "a.pdf", "<html>".getBytes()));
        refused("paper.wrong-type", () -> papers.attach(applicant, number, "a.jpg", new byte[] {-1, -40, -1, 0}));
        refused("paper.infected", () -> papers.attach(applicant, number, "a.pdf", pdf("worm", 50)));
        refused("paper.not-scanned", () -> papers.attach(applicant, number, "a.pdf", pdf("hangs", 50)));
        refused("paper.staff-only", () -> papers.attach(AUDITOR, number, "a.pdf", PDF));
        refused("not-found", () -> papers.attach(TAX_ZHAO, number, "a.pdf", PDF));
        refused("not-found", () -> papers.folder(STRANGER, number));
        assertThat(leaves()).isEqualTo(before);
    }

    @Test
    void ofTwoWhoRaceForTheLastPlaceOneGetsIt() throws Exception {
        papers.attach(applicant, number, "1.pdf", pdf("1", 50));
        papers.attach(applicant, number, "2.pdf", pdf("2", 50));
        assertThat(race(
                        () -> papers.attach(AMR_LI, number, "3.pdf", PDF),
                        () -> papers.attach(AMR_WANG, number, "3.pdf", PDF)))
                .containsExactlyInAnyOrder("done", "paper.too-many");
    }

    @Test
    void aDocumentIsOpenedByWhoeverMaySeeAsMuchOfTheCase() {
        String handedIn = papers.attach(applicant, number, "lease.pdf", PDF);
        String found = papers.attach(AMR_LI, number, "visit.pdf", pdf("visit", 50));
        assertThat(opens(applicant)).containsExactlyInAnyOrder(handedIn, found);
        assertThat(opens(AMR_WANG)).containsExactlyInAnyOrder(handedIn, found);
        assertThat(opens(AUDITOR)).isEmpty();
        refused("not-found", () -> papers.content(STRANGER, number, handedIn));

        grant();
        assertThat(opens(AMR_WANG)).as("its task is done").containsExactly(found);
        assertThat(opens(TAX_ZHAO)).containsExactly(handedIn);

        refused("paper.own-only", () -> papers.withdrawDocument(AMR_WANG, number, found));
        papers.withdrawDocument(AMR_LI, number, found);
        assertThat(opens(applicant)).containsExactly(handedIn);
        assertThat(engine.cases().trail(applicant, number))
                .extracting(Cases.Step::transition)
                .containsSubsequence("attached", "attached", "attachment-withdrawn");

        engine.tasks().complete(TAX_ZHAO, task(TAX_ZHAO), Map.of("quota", 1));
        refused("paper.case-ended", () -> papers.attach(applicant, number, "late.pdf", pdf("late", 50)));
        refused("paper.case-ended", () -> papers.withdrawDocument(applicant, number, handedIn));
    }

    @Test
    void nothingInternalReachesTheApplicantOrThePublic() {
        List<Cases.Step> trail = engine.cases().trail(applicant, number);
        Cases.View view = engine.cases().view(applicant, number);
        long before = leaves();

        papers.comment(AMR_LI, number, "地址可疑", List.of(AMR_WANG));
        papers.setInternalStatus(AMR_LI, number, InternalStatus.SITE_VISIT);

        assertThat(internal(AMR_WANG).status()).isEqualTo(InternalStatus.SITE_VISIT);
        assertThat(papers.folder(applicant, number).internal()).isEmpty();
        assertThat(papers.folder(AUDITOR, number).internal()).isEmpty();
        Actor clerkToo = new Actor(applicant.personId(), "amr", Set.of(Role.CLERK), Set.of("amr"));
        assertThat(papers.folder(clerkToo, number).internal()).isEmpty();
        assertThat(engine.cases().trail(applicant, number)).isEqualTo(trail);
        assertThat(engine.cases().view(applicant, number)).isEqualTo(view);
        assertThat(told(before)).contains("\"commented\"").doesNotContain("\"case\"", "地址", AMR_WANG.personId());
        assertThat(told(before + 1)).contains("internal-status").doesNotContain("\"case\"", "SITE_VISIT");
        refused("not-found", () -> engine.cases().receipt(applicant, number, before));
        refused("paper.staff-only", () -> papers.comment(applicant, number, "hello", List.of()));
        refused("paper.staff-only", () -> papers.setInternalStatus(applicant, number, InternalStatus.NONE));
        refused("paper.mention-outsider", () -> papers.comment(AMR_LI, number, "hello", List.of(applicant)));
        refused("paper.mention-outsider", () -> papers.comment(AMR_LI, number, "hello", List.of(TAX_ZHAO)));
        refused("paper.comment-length", () -> papers.comment(AMR_LI, number, " ", List.of()));
        assertThat(leaves()).isEqualTo(before + 2);
    }

    @Test
    void anotherOrganisationReadsOnlyWhatMentionsIt() {
        Actor colleague = person("p-" + UUID.randomUUID(), "tax", Role.CLERK, "tax");
        papers.setInternalStatus(AMR_LI, number, InternalStatus.EXAMINING);
        papers.comment(AMR_LI, number, "内部意见", List.of());
        grant();
        String id = papers.comment(AMR_LI, number, "请留意", List.of(colleague));

        assertThat(internal(TAX_ZHAO)).isEqualTo(new Internal(InternalStatus.NONE, List.of()));
        assertThat(internal(colleague).comments()).extracting(Comment::text).containsExactly("请留意");
        assertThat(papers.unreadMentions(colleague)).isOne();
        assertThat(papers.mentions(person(colleague.personId(), "bank", Role.CLERK, "bank")))
                .as("after a move to another department")
                .isEmpty();

        papers.readMentions(colleague, number);
        assertThat(papers.unreadMentions(colleague)).isZero();
        assertThat(papers.mentions(colleague)).extracting(Mention::caseNumber).containsExactly(number);

        refused("paper.own-only", () -> papers.withdrawComment(AMR_WANG, number, id));
        papers.withdrawComment(AMR_LI, number, id);
        assertThat(papers.mentions(colleague)).isEmpty();
        assertThat(internal(AMR_WANG).comments())
                .extracting(Comment::state, Comment::text)
                .containsExactly(tuple(State.SHOWN, "内部意见"), tuple(State.WITHDRAWN, ""));
    }

    /** The documents that the list shows; just these can be fetched. */
    private List<String> opens(Actor reader) {
        List<String> shown = new ArrayList<>();
        for (Document document : papers.folder(reader, number).documents()) {
            if (document.state() == State.SHOWN) {
                assertThat(papers.content(reader, number, document.id()).bytes())
                        .hasSize(document.size());
                shown.add(document.id());
            } else {
                assertThat(document.name() + document.salt()).isEmpty();
                refused("paper.not-shown", () -> papers.content(reader, number, document.id()));
            }
        }
        return shown;
    }

    private void erase(String field) {
        Erasures erasures = engine.erasures();
        String person = erasures.persons(OFFICER, number).stream()
                .filter(one ->
                        one.fields().stream().anyMatch(each -> each.name().equals(field)))
                .findFirst()
                .orElseThrow()
                .id();
        erasures.confirm(SECOND_OFFICER, erasures.request(OFFICER, number, person, Erasures.Ground.COURT_ORDER, true));
    }

    private static List<String> race(Runnable... acts) {
        CyclicBarrier start = new CyclicBarrier(acts.length);
        List<CompletableFuture<String>> running = Stream.of(acts)
                .map(act -> CompletableFuture.supplyAsync(() -> outcome(start, act), Thread.ofPlatform()::start))
                .toList();
        return running.stream().map(CompletableFuture::join).toList();
    }

    private static String outcome(CyclicBarrier start, Runnable act) {
        try {
            start.await();
            act.run();
            return "done";
        } catch (EngineException refusal) {
            return refusal.code();
        } catch (InterruptedException | BrokenBarrierException e) {
            throw new IllegalStateException(e);
        }
    }

    private static int rows(String table, String column, String value) throws SQLException {
        try (Connection connection = TrialDatabase.connect(node.where())) {
            String sql = "select count(*) from " + table + " where " + column + " = ?";
            return Sql.ask(connection, sql, row -> row.getInt(1), value).getFirst();
        }
    }

    private static void refused(String code, Runnable act) {
        assertThatThrownBy(act::run)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    private void grant() {
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
    }

    private String task(Actor actor) {
        return engine.tasks().inbox(actor, number).getFirst().id();
    }

    private Map<String, Object> draft(Actor actor) {
        return papers.draft(actor, task).map(Draft::values).orElse(Map.of());
    }

    private Internal internal(Actor actor) {
        return papers.folder(actor, number).internal().orElseThrow();
    }

    private static long leaves() {
        return node.ledger.head().size();
    }

    private static String told(long leaf) {
        return new String(node.ledger.leaf(leaf).publicPart(), StandardCharsets.UTF_8);
    }

    /** Begins as a PDF does, and cannot be compressed. */
    static byte[] pdf(String text, int size) {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        ByteBuffer.wrap(content).put(("%PDF-1.7 " + text).getBytes(StandardCharsets.UTF_8));
        return content;
    }
}
