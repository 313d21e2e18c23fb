package org.chancery.engine.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.backtest.SubsidyOffice.ANALYST;
import static org.chancery.engine.backtest.SubsidyOffice.APPLICANT;
import static org.chancery.engine.backtest.SubsidyOffice.AUDITOR;
import static org.chancery.engine.backtest.SubsidyOffice.CLERK;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.Rerun;
import org.chancery.engine.Rerun.Finding;
import org.chancery.engine.Rerun.Input;
import org.chancery.engine.Rerun.Output;
import org.chancery.engine.Rerun.State;
import org.chancery.engine.backtest.SubsidyOffice.Script;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.rights.CaseRights.Sight;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests re-evaluation of a decision from its record. */
class RerunsTest {

    private static SubsidyOffice office;

    @BeforeAll
    static void open(@TempDir Path folder) {
        office = new SubsidyOffice(folder);
    }

    @AfterAll
    static void close() {
        office.close();
    }

    private static long leaf(String number) {
        return office.engine.cases().trail(AUDITOR, number).getFirst().leaf();
    }

    private static Rerun rerun(Actor actor, String number) {
        return office.engine.cases().rerun(actor, number, leaf(number)).getFirst();
    }

    /** Deploys a new version whose table reads the non-public income, and submits a case. */
    private static String byIncome(String remark) {
        office.deploy(Subsidy.table(">amount<", ">income<", "name=\"d\"", "name=\"" + remark + "\""));
        return office.file(Script.of(500, "good", 1));
    }

    @Test
    void aDecisionIsMadeAgainByTheTableOfItsTime() {
        office.deploy(Subsidy.FILES);
        String number = office.file(Script.of(999, "good", 1));
        office.deploy(Subsidy.table("1000", "10"));

        Rerun rerun = rerun(APPLICANT, number);

        assertThat(rerun.finding()).isEqualTo(Finding.SAME);
        assertThat(rerun.inputs()).containsExactly(new Input("Amount", State.PUBLIC, "999"));
        assertThat(rerun.rulesNow()).contains(List.of("small"));
        assertThat(rerun.outputs())
                .containsExactly(
                        new Output("lane", State.PUBLIC, "fast", "fast"),
                        new Output("note", State.PROVEN, "quiet", "quiet"));
    }

    @Test
    void eachSeesOfItWhatTheySeeOfTheCase() {
        String number = byIncome("seen");
        assertThat(rerun(AUDITOR, number).inputs()).containsExactly(new Input("Amount", State.PROVEN, "4711"));

        Rerun clerks = rerun(CLERK, number);
        assertThat(clerks.finding()).isEqualTo(Finding.SAME);
        assertThat(clerks.inputs()).containsExactly(new Input("Amount", State.WITHHELD, ""));
        assertThat(clerks.outputs()).contains(new Output("note", State.WITHHELD, "", ""));
        assertThat(clerks.rules()).isEmpty();
        assertThat(clerks.rulesNow()).isEmpty();

        assertThatThrownBy(() -> rerun(ANALYST, number)).isInstanceOf(EngineException.NotFound.class);
        long ofAnother = leaf(office.file(Script.of(1, "good", 1)));
        assertThatThrownBy(() -> office.engine.cases().rerun(AUDITOR, number, ofAnother))
                .isInstanceOf(EngineException.NotFound.class);
    }

    @Test
    void aTableThatWasChangedInTheDatabaseIsNamed() throws Exception {
        String number = byIncome("to be changed");
        Rerun before = rerun(AUDITOR, number);
        assertThat(before.finding()).isEqualTo(Finding.SAME);

        office.behindTheEngine("update ACT_GE_BYTEARRAY set BYTES_ = stringtoutf8(replace(utf8tostring(BYTES_), '1000',"
                + " '9000')) where NAME_ = 'lane.dmn' and DEPLOYMENT_ID_ ="
                + " (select DEPLOYMENT_ID_ from ACT_RE_DECISION_DEF where VERSION_ = " + before.version() + ")");

        Rerun after = rerun(AUDITOR, number);
        assertThat(after.finding()).isEqualTo(Finding.TABLE_CHANGED);
        assertThat(after.decision()).isEqualTo("lane");
        assertThat(after.rulesNow()).isEmpty();
    }

    @Test
    void aSealedInputThatDoesNotFitItsCommitmentIsNamed() {
        Rerun rerun = forged(byIncome("sealed"), text -> text.replace("4711", "4712"));

        assertThat(rerun.finding()).isEqualTo(Finding.VALUE_CHANGED);
        assertThat(rerun.inputs()).containsExactly(new Input("Amount", State.CHANGED, ""));
    }

    @Test
    void aRecordThatTellsAnotherResultThanItsTableGivesIsFoundOut() {
        office.deploy(Subsidy.FILES);
        Rerun rerun = forged(office.file(Script.of(999, "good", 1)), text -> text.replace("\"fast\"", "\"slow\""));

        assertThat(rerun.finding()).isEqualTo(Finding.DIFFERENT);
        assertThat(rerun.outputs()).contains(new Output("lane", State.PUBLIC, "slow", "fast"));
    }

    /** Re-evaluates against a ledger in which the case's record and its withheld values were rewritten. */
    private static Rerun forged(String number, UnaryOperator<String> forger) {
        UnaryOperator<byte[]> bytes =
                text -> forger.apply(new String(text, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
        Leaf leaf = office.ledger.leaf(leaf(number));
        PrivatePart part = office.opened(leaf);
        InMemoryLedger forged = new InMemoryLedger();
        forged.copy(new Leaf(0, leaf.term(), leaf.id(), bytes.apply(leaf.publicPart()), leaf.privatePart()));
        PrivatePart sealed = new PrivatePart(
                part.cases(), part.actor(), part.seed(), bytes.apply(part.withheld()), part.details(), part.images());
        Transactions transactions = office.transactions();
        CaseRecords real = transactions.run(connection -> CaseRecords.of(
                connection,
                number,
                new CaseTable(connection).byNumber(number).orElseThrow().rootId()));
        return new Reruns(transactions, forged, any -> Optional.of(sealed))
                .of(
                        new CaseRecords(real.salt(), real.pseudonym(), List.of(0L)),
                        0,
                        new Sight(true, Set.of(), Optional.empty()))
                .getFirst();
    }
}
