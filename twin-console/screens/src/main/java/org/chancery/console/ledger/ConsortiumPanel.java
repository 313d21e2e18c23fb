package org.chancery.console.ledger;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.text.Collator;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.Widgets;
import org.chancery.ledger.Consortium;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.RejectedEntry;

/** Shows the organisations that share the ledger, and the invalid records that this node has rejected. */
class ConsortiumPanel extends Div {

    private static final int MAX_LISTED = 5;

    /** @param showsDetails whether the user may read why a record is invalid, which can name steps and facts of a case */
    ConsortiumPanel(
            Consortium consortium,
            MemberRoster roster,
            UnaryOperator<String> serviceTitles,
            DateTimeFormats time,
            boolean showsDetails) {
        Set<String> excluded = consortium.excludedLeaders();
        DataTable members = DataTable.translated(
                "ledger.members",
                "ledger.member",
                "ledger.member.departments",
                "ledger.member.services",
                "ledger.member.state");
        for (MemberRoster.Member member : roster.members()) {
            boolean isExcluded =
                    !Collections.disjoint(excluded, member.nodeKeys().keySet());
            members.addRow(
                    new Div(
                            new Div(member.name()),
                            new Div(Widgets.muted(member.host() + " · "
                                    + String.join(
                                            ", ",
                                            new TreeSet<>(member.nodeKeys().keySet()))))),
                    listing(member.departments().stream().map(code -> Widgets.departmentName(this, code))),
                    member.equals(roster.portal())
                            ? new Span(getTranslation("ledger.member.services.rest"))
                            : listing(member.services().stream().map(serviceTitles)),
                    new Span(getTranslation(isExcluded ? "ledger.member.excluded" : "ledger.member.active")));
        }
        add(
                new H2(getTranslation("ledger.members")),
                new Paragraph(getTranslation("ledger.members.lead", String.valueOf(roster.number()))),
                members);
        List<RejectedEntry> rejected = consortium.rejectedEntries();
        if (!rejected.isEmpty()) {
            add(
                    new H2(getTranslation("ledger.rejected")),
                    new Paragraph(getTranslation("ledger.rejected.lead")),
                    rejectedTable(rejected, roster, time, showsDetails));
        }
    }

    /** Folds a long list away. */
    private Component listing(Stream<String> names) {
        List<String> sorted = names.sorted(Collator.getInstance(getLocale())).toList();
        Span all = new Span(
                sorted.isEmpty() ? "—" : String.join(getLocale().getLanguage().equals("zh") ? "、" : ", ", sorted));
        return sorted.size() <= MAX_LISTED
                ? all
                : new NativeDetails(getTranslation("ledger.member.many", sorted.size()), all);
    }

    private DataTable rejectedTable(
            List<RejectedEntry> rejected, MemberRoster roster, DateTimeFormats time, boolean showsDetails) {
        DataTable rows = DataTable.translated(
                "ledger.rejected", "ledger.rejected.at", "ledger.rejected.leader", "ledger.rejected.reason");
        for (RejectedEntry entry : rejected) {
            Div reason =
                    new Div(getTranslation("ledger.rule." + entry.violation().rule()));
            if (showsDetails) {
                Div detail = new Div(Widgets.muted(entry.violation().detail()));
                detail.getElement().setAttribute("lang", "en");
                reason.add(detail);
            }
            rows.addRow(
                    new Span(time.dateTimeWithSeconds(entry.at(), getLocale())),
                    new Span(entry.leader()
                            .map(voter -> roster.findByNode(voter)
                                    .map(MemberRoster.Member::name)
                                    .orElse(voter))
                            .orElseGet(() -> entry.violation()
                                    .executor()
                                    .orElseGet(() -> getTranslation("ledger.rejected.unknown")))),
                    reason);
        }
        return rows;
    }
}
