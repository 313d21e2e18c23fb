package org.chancery.console.ledger;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import java.util.Optional;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ShardUrls;
import org.chancery.ledger.CheckerFailure;
import org.chancery.ledger.WitnessService;
import org.chancery.ledger.WitnessStatus;

/** Lists the log's witnesses, with how far each has cosigned it and each one's conformance statement. */
class LedgerWitnessList extends Div {

    /** More would push the entries off the screen; the signed statement lists them all. */
    private static final int MAX_FINDINGS = 20;

    private final transient ShardUrls shard;
    private final transient DateTimeFormats time;
    private final transient ConformanceFindingRenderer items;

    LedgerWitnessList(
            WitnessService witnesses, ShardUrls shard, DateTimeFormats time, ConformanceFindingRenderer items) {
        this.shard = shard;
        this.time = time;
        this.items = items;
        List<WitnessStatus> all = witnesses.status();
        List<ConformanceStatement> statements = ConformanceService.of(witnesses).conformanceStatements();
        add(new H2(t("ledger.witnesses")));
        if (all.isEmpty()) {
            add(new Paragraph(t("ledger.witnesses.none")));
            return;
        }
        all.stream()
                .filter(witness -> witness.splitViews() > 0)
                .forEach(witness ->
                        add(MessageBanner.problem(t("ledger.split.title"), t("ledger.split", witness.name()))));
        DataTable rows = DataTable.translated(
                "ledger.witnesses", "ledger.witness", "ledger.cosigned", "ledger.cosigned.at", "ledger.conformance");
        for (WitnessStatus witness : all) {
            Optional<ConformanceStatement> conformance = statements.stream()
                    .filter(statement -> statement.witness().startsWith(witness.name() + "/"))
                    .findFirst();
            rows.addRow(
                    new Code(witness.name()),
                    text(witness.failure()
                            .orElseGet(() -> String.valueOf(witness.head().size()))),
                    text(witness.at()
                            .map(at -> time.dateTimeWithSeconds(at, getLocale()))
                            .orElse("–")),
                    conformanceCell(witness, conformance));
        }
        add(rows);
        addFindings(MergedFindings.of(statements));
    }

    private Component conformanceCell(WitnessStatus witness, Optional<ConformanceStatement> conformance) {
        Optional<Component> result = conformance.map(this::conformanceCell);
        Optional<Component> failure = witness.checkerFailure().map(this::failureText);
        return result.isPresent() && failure.isPresent()
                ? new Div(result.get(), new Text(" "), failure.get())
                : result.or(() -> failure).orElseGet(() -> text("–"));
    }

    private Component failureText(CheckerFailure failure) {
        return text(t(failure.permanent() ? "ledger.judge.stopped" : "ledger.judge.silent", failure.reason()));
    }

    private Component conformanceCell(ConformanceStatement conformance) {
        long deviations = count(conformance, ConformanceFinding.Deviation.class);
        long unchecked = count(conformance, ConformanceFinding.Unchecked.class);
        String size = String.valueOf(conformance.head().size());
        String at = time.dateTimeWithSeconds(conformance.at(), getLocale());
        Span label = text(
                deviations + unchecked == 0
                        ? t("ledger.conformance.all", size, at)
                        : t("ledger.conformance.but", size, String.valueOf(deviations), String.valueOf(unchecked), at));
        return new Div(
                label,
                new Text(" "),
                link("lawfulness/" + conformance.keyId(), "ledger.conformance.note", conformance));
    }

    private Anchor link(String path, String label, ConformanceStatement conformance) {
        Anchor link = new Anchor(shard.url(path), t(label));
        link.setRouterIgnore(true);
        link.setAriaLabel(t(label) + " (" + conformance.witness() + ")");
        return link;
    }

    private void addFindings(MergedFindings found) {
        if (!found.disputed().isEmpty()) {
            add(new Paragraph(t("ledger.findings.apart")));
            addList(found.disputed().stream().map(this::disputedItem).toList());
            add(new Paragraph(t("ledger.findings.apart.hint")));
        }
        if (!found.agreed().isEmpty()) {
            add(new Paragraph(t("ledger.findings.agreed")));
            addList(found.agreed().stream().map(this::item).toList());
        }
    }

    private void addList(List<ListItem> items) {
        UnorderedList list = new UnorderedList();
        items.stream().limit(MAX_FINDINGS).forEach(list::add);
        add(list);
        if (items.size() > MAX_FINDINGS) {
            add(new Paragraph(t("ledger.findings.more", String.valueOf(items.size() - MAX_FINDINGS))));
        }
    }

    private ListItem disputedItem(MergedFindings.Disputed one) {
        ListItem item = item(one.finding());
        item.add(new Text(
                t("ledger.findings.by", String.join(", ", one.reportedBy()), String.join(", ", one.notReportedBy()))));
        return item;
    }

    private ListItem item(ConformanceFinding finding) {
        return items.render(finding);
    }

    private static long count(ConformanceStatement conformance, Class<? extends ConformanceFinding> kind) {
        return conformance.findings().stream().filter(kind::isInstance).count();
    }

    private static Span text(String label) {
        return new Span(label);
    }

    private String t(String key, Object... details) {
        return getTranslation(key, details);
    }
}
