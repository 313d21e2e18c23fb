package org.chancery.console.cases;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import java.util.Optional;
import org.chancery.console.shell.CaseStatusTag;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.ShardUrls;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.ShardRegistry;

/** Shows a case's title, public status and dates. */
class CaseHeader extends Div {

    private final transient Optional<ShardRegistry> shards;
    private final transient DateTimeFormats time;

    /** @param shards empty for the case of a sandbox */
    CaseHeader(Optional<ShardRegistry> shards, DateTimeFormats time) {
        this.shards = shards;
        this.time = time;
        addClassName("case-head");
    }

    /** @param actionNeeded whether the case waits for the user */
    void show(CaseService.Summary summary, boolean actionNeeded) {
        removeAll();
        Paragraph caption = Widgets.styled(new Paragraph(summary.number()), "caption", "case-number");
        H1 title = new H1(CaseWording.current().title(summary, getLocale()));
        KeyValueList dates = new KeyValueList()
                .addItem(getTranslation("case.status"), new CaseStatusTag(summary).withActionNeeded(actionNeeded));
        dates.addClassName("across");
        dates.addItem(getTranslation("case.started"), time.dateTime(summary.started(), getLocale()));
        // A single date may be the applicant's own deadline, which is neither a promise nor the law's.
        boolean single = summary.promised().equals(summary.statutory());
        summary.ended()
                .ifPresentOrElse(
                        ended -> dates.addItem(getTranslation("case.ended"), time.dateTime(ended, getLocale())),
                        () -> summary.promised()
                                .filter(by -> !CaseOutcomePanel.hasOutcome(summary))
                                .ifPresent(by -> dates.addItem(
                                        getTranslation(single ? "case.deadline" : "case.promised"),
                                        time.longDate(by, getLocale()))));
        summary.statutory()
                .filter(by -> !single && !CaseOutcomePanel.hasOutcome(summary))
                .ifPresent(by -> dates.addItem(getTranslation("case.statutory"), time.longDate(by, getLocale())));
        if (shards.filter(known -> known.all().size() > 1).isPresent()) {
            ShardUrls address = new ShardUrls(shards.get().shardOf(summary.number()));
            dates.addItem(getTranslation("shard.title"), new Anchor(address.url("ledger"), address.shard()));
        }
        add(caption, title, dates);
    }
}
