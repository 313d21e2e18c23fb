package org.chancery.console.cases;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.ShardAddress;
import org.chancery.engine.Cases;
import org.chancery.engine.Shards;

/** Shows a case's title, public status and dates. */
class CaseHead extends Div {

    private static final long serialVersionUID = 1;

    private final transient Shards shards;
    private final transient OfficeTime time;

    CaseHead(Shards shards, OfficeTime time) {
        this.shards = shards;
        this.time = time;
        addClassName("case-head");
    }

    void show(Cases.Summary summary) {
        removeAll();
        Paragraph caption = new Paragraph(summary.number());
        caption.addClassNames("caption", "case-number");
        H1 title = new H1(summary.title().isEmpty() ? summary.number() : summary.title());
        Facts dates = new Facts().fact(getTranslation("case.status"), new StatusTag(summary));
        dates.addClassName("across");
        dates.fact(getTranslation("case.started"), time.minute(summary.started(), getLocale()));
        summary.ended()
                .ifPresentOrElse(
                        ended -> dates.fact(getTranslation("case.ended"), time.minute(ended, getLocale())),
                        () -> summary.promised()
                                .ifPresent(
                                        by -> dates.fact(getTranslation("case.promised"), time.day(by, getLocale()))));
        summary.statutory().ifPresent(by -> dates.fact(getTranslation("case.statutory"), time.day(by, getLocale())));
        if (shards.all().size() > 1) {
            ShardAddress address = new ShardAddress(shards.of(summary.number()));
            dates.fact(getTranslation("shard.title"), new Anchor(address.of("ledger"), address.shard()));
        }
        add(caption, title, dates);
    }
}
