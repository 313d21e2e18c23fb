package org.chancery.console.cases;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.util.Optional;
import org.chancery.console.shell.CaseStatusTag;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.ShardUrls;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.ShardRegistry;

/** Shows a case's title, public status and dates. */
class CaseHeader extends Div {

    private final transient ShardRegistry shards;
    private final transient DateTimeFormats time;
    private final NativeButton proof = Widgets.styled(new NativeButton(), "link", "proof-badge");

    CaseHeader(ShardRegistry shards, DateTimeFormats time, Runnable openProof) {
        this.shards = shards;
        this.time = time;
        addClassName("case-head");
        proof.addClickListener(click -> openProof.run());
    }

    /** @param state empty for a past state of the case, which has no proof of its own */
    void showProof(Optional<CaseCertificationService.State> state) {
        proof.setVisible(state.isPresent());
        state.ifPresent(known -> {
            proof.setText(getTranslation("proof." + known));
            proof.getElement().setAttribute("data-proof", known.name()).setAttribute("data-icon", "shield");
        });
    }

    /** @param actionNeeded whether the case waits for the user */
    void show(CaseService.Summary summary, boolean actionNeeded) {
        removeAll();
        Paragraph caption = Widgets.styled(new Paragraph(summary.number()), "caption", "case-number");
        H1 title = new H1(summary.title().isEmpty() ? summary.number() : summary.title());
        KeyValueList dates = new KeyValueList()
                .addItem(getTranslation("case.status"), new CaseStatusTag(summary).withActionNeeded(actionNeeded));
        dates.addClassName("across");
        dates.addItem(getTranslation("case.started"), time.dateTime(summary.started(), getLocale()));
        summary.ended()
                .ifPresentOrElse(
                        ended -> dates.addItem(getTranslation("case.ended"), time.dateTime(ended, getLocale())),
                        () -> summary.promised()
                                .filter(by -> !CaseOutcomePanel.hasOutcome(summary))
                                .ifPresent(by -> dates.addItem(
                                        getTranslation("case.promised"), time.longDate(by, getLocale()))));
        summary.statutory()
                .filter(by -> !CaseOutcomePanel.hasOutcome(summary))
                .ifPresent(by -> dates.addItem(getTranslation("case.statutory"), time.longDate(by, getLocale())));
        if (shards.all().size() > 1) {
            ShardUrls address = new ShardUrls(shards.shardOf(summary.number()));
            dates.addItem(getTranslation("shard.title"), new Anchor(address.url("ledger"), address.shard()));
        }
        add(Widgets.box("case-caption", caption, proof), title, dates);
    }
}
