package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.OFFICER;
import static org.chancery.engine.casework.BareEngine.SECOND_OFFICER;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;
import static org.chancery.engine.casework.BareEngine.person;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Erasures.Paper;
import org.chancery.engine.Papers.Comment;
import org.chancery.engine.Papers.Document;
import org.chancery.engine.Papers.Party;
import org.chancery.engine.Papers.State;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.trial.TrialDatabase;
import org.junit.jupiter.api.Test;

/** Tests which documents, comments and drafts of a case are lost when one person is erased (I6). */
abstract class PaperErasureChecks extends InOneCase {

    PaperErasureChecks(PaperOffice office) {
        super(office);
    }

    @Test
    void erasingAPersonTakesWhatIsAboutThemAsThePreviewSaidAndLeavesTheRest() {
        String lease = papers.attachAbout(applicant, number, "lease.pdf", PDF, Set.of(Party.APPLICANT));
        String card = papers.attachAbout(applicant, number, "card.pdf", PDF, Set.of("holders[1]"));
        papers.attachAbout(applicant, number, "other.pdf", PDF, Set.of("holders[0]", "citizen"));
        papers.attach(AMR_LI, number, "unsaid.pdf", PDF);
        papers.attachAbout(AMR_LI, number, "王胡杨.pdf", PDF, Set.of(Party.APPLICANT));
        papers.withdrawDocument(AMR_WANG, number, papers.attach(AMR_WANG, number, "gone.pdf", PDF));
        papers.comment(AMR_LI, number, "地址已核实", List.of());
        papers.comment(AMR_LI, number, "李云杉已到场", List.of());
        papers.comment(AMR_WANG, number, "王 胡杨的证件不清楚", List.of());
        papers.commentAbout(AMR_WANG, number, "第二位股东未到场", List.of(), Set.of("holders[1]"));
        List<Paper> preview = engine.erasures().papers(OFFICER, number, subject("holders[1]"));
        refused("erasure.officers-only", () -> engine.erasures().papers(applicant, number, applicant.personId()));

        erase(subject("holders[1]"));

        assertThat(documents()).containsExactlyInAnyOrder("lease.pdf", "other.pdf");
        assertThat(comments()).containsExactlyInAnyOrder("地址已核实", "李云杉已到场");
        assertThat(papers.content(AMR_LI, number, lease).bytes()).isEqualTo(PDF);
        refused("paper.not-shown", () -> papers.content(applicant, number, card));
        assertThat(preview)
                .filteredOn(Paper::goes)
                .extracting(Paper::kind, Paper::by)
                .containsExactlyInAnyOrder(
                        tuple(Paper.Kind.DOCUMENT, applicant.personId()),
                        tuple(Paper.Kind.DOCUMENT, AMR_LI.personId()),
                        tuple(Paper.Kind.DOCUMENT, AMR_LI.personId()),
                        tuple(Paper.Kind.COMMENT, AMR_WANG.personId()),
                        tuple(Paper.Kind.COMMENT, AMR_WANG.personId()));
        assertThat(preview).hasSize(9);
        refused("paper.unknown-party", () -> papers.commentAbout(AMR_LI, number, "又", List.of(), Set.of("holders[1]")));

        assertThat(engine.erasures().papers(OFFICER, number, applicant.personId()))
                .hasSize(4)
                .allMatch(Paper::goes);
        erase(applicant.personId());
        assertThat(documents()).isEmpty();
        assertThat(comments()).isEmpty();
    }

    @Test
    void partiesAreNamedToThoseWhoSeeThemAndTheOthersCommentsReachThemToo() {
        papers.attachAbout(applicant, number, "card.pdf", PDF, Set.of("holders[1]"));
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant", "reason", "齐全"));

        Papers.Folder own = papers.folder(applicant, number);
        assertThat(own.parties())
                .extracting(Party::id)
                .containsExactly(Party.APPLICANT, "citizen", "holders[0]", "holders[1]", Party.NEWCOMER);
        assertThat(own.documents().getFirst().about()).extracting(Party::name).containsExactly("", "王胡杨");
        assertThat(papers.folder(TAX_ZHAO, number).parties())
                .hasSize(5)
                .allMatch(party -> party.name().isEmpty());

        papers.comment(TAX_ZHAO, number, "证件号 " + LicenceParts.application().get("citizen"), List.of());
        erase(subject("citizen"));
        assertThat(internal(TAX_ZHAO).comments()).extracting(Comment::state).containsExactly(State.ERASED);
    }

    @Test
    void aFilesNameConfirmsNoGuessAtWhatItsAuthorIsNotShown() {
        grant();

        papers.attachAbout(TAX_ZHAO, number, "王胡杨.pdf", PDF, Set.of(Party.APPLICANT));

        assertThat(papers.folder(TAX_ZHAO, number).documents().getFirst().about())
                .extracting(Party::id)
                .containsExactly(Party.APPLICANT);
    }

    @Test
    void nothingIsKeptThatNoErasureCouldReach() {
        persons().forEach(this::erase);

        refused("person.erased", () -> papers.attach(AMR_LI, number, "visit.pdf", PDF));
    }

    @Test
    void aPaperGoesAlsoWithSomebodyWhoEntersTheCaseAfterIt() {
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "supplement"));
        papers.attachAbout(applicant, number, "card.pdf", PDF, Set.of(Party.NEWCOMER));
        papers.attach(applicant, number, "unsaid.pdf", PDF);
        papers.attachAbout(applicant, number, "lease.pdf", PDF, Set.of(Party.APPLICANT));
        // keep the others: a removed entry would be erased too, with documents that concern all parties
        var holders = List.of(Map.of("name", "李云杉"), Map.of("name", "王胡杨"), Map.of("name", "新来的股东"));
        engine.tasks().complete(applicant, task(applicant), Map.of("plans", "改做酸奶", "holders", holders));

        erase(subject("holders[2]"));

        assertThat(documents()).containsExactly("lease.pdf");
    }

    @Test
    void anApplicantOfWhomThereAreOnlyPapersCanBeErasedAndTheOfficeWritesOn() {
        Map<String, Object> form = new HashMap<>(LicenceParts.application());
        form.remove("plans");
        file(form);
        assertThat(persons()).doesNotContain(applicant.personId());
        papers.attachAbout(applicant, number, "lease.pdf", PDF, Set.of(Party.APPLICANT));

        erase(applicant.personId());

        assertThat(documents()).isEmpty();
        papers.comment(AMR_LI, number, "继续办理", List.of());
        assertThat(comments()).containsExactly("继续办理");
    }

    @Test
    void erasingAPersonTakesTheirPartOfADraftAndAllThatMayBeAboutThem() {
        engine.tasks().complete(AMR_LI, task, Map.of("verdict", "supplement"));
        task = task(applicant);
        papers.saveDraft(applicant, task, Map.of("plans", "改做酸奶", "holders", List.of(Map.of("name", "阿依古丽"))));
        String document = papers.attach(applicant, number, "阿依古丽.pdf", PDF);
        papers.comment(AMR_LI, number, "李云杉的证件不清楚", List.of());

        erase(subject("holders[0]"));

        assertThat(draft(applicant)).isEqualTo(Map.of("plans", "改做酸奶"));
        assertThat(papers.folder(applicant, number).documents())
                .extracting(Document::state, Document::name)
                .containsExactly(tuple(State.ERASED, ""));
        refused("paper.not-shown", () -> papers.content(applicant, number, document));
        papers.comment(AMR_LI, number, "继续办理", List.of());
        assertThat(internal(AMR_LI).comments())
                .extracting(Comment::state, Comment::text)
                .containsExactlyInAnyOrder(tuple(State.ERASED, ""), tuple(State.SHOWN, "继续办理"));

        erase(subject("plans"));
        assertThat(draft(applicant)).isEmpty();
    }

    /** The draft's ciphertext stays in the ledger after the task ends, and its subjects may be erased later. */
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
        String sealedFor = new String(holders, StandardCharsets.ISO_8859_1); // starts with the subject ids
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

    private List<String> documents() {
        return papers.folder(applicant, number).documents().stream()
                .filter(document -> document.state() == State.SHOWN)
                .map(Document::name)
                .toList();
    }

    private List<String> comments() {
        return internal(AMR_LI).comments().stream()
                .filter(comment -> comment.state() == State.SHOWN)
                .map(Comment::text)
                .toList();
    }

    private String subject(String field) {
        return engine.erasures().persons(OFFICER, number).stream()
                .filter(one ->
                        one.fields().stream().anyMatch(each -> each.name().equals(field)))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private void erase(String person) {
        Erasures erasures = engine.erasures();
        erasures.confirm(SECOND_OFFICER, erasures.request(OFFICER, number, person, Erasures.Ground.COURT_ORDER, true));
    }
}
