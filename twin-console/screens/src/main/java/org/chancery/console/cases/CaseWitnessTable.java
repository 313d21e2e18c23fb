package org.chancery.console.cases;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.engine.api.cases.WitnessProgress;
import org.chancery.engine.api.cases.WitnessProgress.CheckSummary;
import org.chancery.ledger.CheckerFailure;

/** Shows, per witness, how far it has cosigned the log and checked a case, and when. */
class CaseWitnessTable extends Div {

    private final transient DateTimeFormats time;

    /** Each state has its own icon, so that it does not depend on colour alone. */
    private enum Indicator {
        DONE,
        WAITS,
        FOUND
    }

    CaseWitnessTable(List<WitnessProgress> witnesses, DateTimeFormats time) {
        this.time = time;
        addClassName("witnessed");
        DataTable rows = DataTable.translated("seal.witnesses", "seal.witness", "seal.cosigned", "seal.judged");
        witnesses.forEach(item -> rows.addRow(new Span(item.witness()), cosignatureCell(item), conformanceCell(item)));
        add(new H3(t("seal.witnesses")), rows);
    }

    private Div cosignatureCell(WitnessProgress item) {
        String text = item.cosigned()
                .map(signed -> t(
                        item.isCosigned() ? "seal.cosigned.all" : "seal.cosigned.part",
                        String.valueOf(signed.upTo()),
                        String.valueOf(item.latestLeaf())))
                .orElseGet(() -> t("seal.cosigned.none"));
        return cell(
                item.isCosigned() ? Indicator.DONE : Indicator.WAITS,
                text,
                item.cosigned().map(WitnessProgress.Cosigned::at),
                item.cosignError().map(reason -> t("seal.cosigned.trouble", reason)));
    }

    private Div conformanceCell(WitnessProgress item) {
        return cell(
                indicator(item),
                item.checkSummary()
                        .map(statement -> describeStatement(item, statement))
                        .orElseGet(() -> t("seal.judged.none")),
                item.checkSummary().map(CheckSummary::at),
                item.checkerFailure().map(this::describeFailure));
    }

    private static Indicator indicator(WitnessProgress item) {
        if (item.checkSummary()
                .filter(statement -> statement.deviations() > statement.recorded() || statement.unchecked() > 0)
                .isPresent()) {
            return Indicator.FOUND;
        }
        return item.isChecked() ? Indicator.DONE : Indicator.WAITS;
    }

    private String describeStatement(WitnessProgress item, CheckSummary statement) {
        List<String> parts = new ArrayList<>();
        formatCount("seal.judged.deviations", statement.deviations()).ifPresent(parts::add);
        formatCount("seal.judged.recorded", statement.recorded()).ifPresent(parts::add);
        formatCount("seal.judged.notjudged", statement.unchecked()).ifPresent(parts::add);
        if (parts.isEmpty()) {
            parts.add(t("seal.judged.clean"));
        }
        if (!item.isChecked()) {
            parts.add(t("seal.judged.newest", String.valueOf(item.latestLeaf())));
        }
        return t("seal.judged.to", String.valueOf(statement.upTo()), String.join(t("seal.judged.and"), parts));
    }

    private Optional<String> formatCount(String key, long count) {
        return count == 0 ? Optional.empty() : Optional.of(t(key, String.valueOf(count)));
    }

    private String describeFailure(CheckerFailure failure) {
        return t(failure.permanent() ? "seal.judged.stopped" : "seal.judged.silent", failure.reason());
    }

    private Div cell(Indicator indicator, String text, Optional<Instant> at, Optional<String> reason) {
        Paragraph statement = new Paragraph(text);
        statement.addClassNames("mark", "mark-" + indicator.name().toLowerCase(Locale.ROOT));
        Paragraph when = new Paragraph(
                at.map(item -> time.dateTimeWithSeconds(item, getLocale())).orElse("–"));
        when.addClassName("muted");
        Div cell = new Div(statement, when);
        reason.map(Paragraph::new).ifPresent(cell::add);
        return cell;
    }

    private String t(String key, Object... parameters) {
        return getTranslation(key, parameters);
    }
}
