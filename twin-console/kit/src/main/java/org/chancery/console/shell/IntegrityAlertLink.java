package org.chancery.console.shell;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import java.util.Comparator;
import java.util.Optional;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.api.node.ShardRegistry;

/** Links auditors and administrators to an integrity problem in any shard's database. Hidden if there is none. */
class IntegrityAlertLink extends Div {

    private final transient ShardRegistry shards;
    private final Anchor link = new Anchor("audit", "");

    IntegrityAlertLink(ShardRegistry shards, UiChangeBroadcaster live) {
        this.shards = shards;
        link.addClassName("status-chip");
        link.getElement().setAttribute("data-state", "DIVERGED");
        getElement()
                .setAttribute(
                        "role",
                        "alert"); // set on the wrapper: an alert does not take its accessible name from its content
        add(link);
        refresh();
        live.subscribe(this, this::refresh);
    }

    private record ShardIntegrity(String shard, IntegrityService.Status status) {}

    /** A database that differs takes priority over one whose check is merely overdue. */
    private void refresh() {
        Optional<ShardIntegrity> worst = shards.all().stream()
                .flatMap(shard -> shard.engine().stream()
                        .map(engine -> new ShardIntegrity(
                                shard.name(), engine.integrity().status())))
                .filter(found -> !found.status().isConsistent())
                .max(Comparator.comparing(found -> found.status().hasDifferences()));
        worst.ifPresent(found -> {
            link.setText(getTranslation(found.status().hasDifferences() ? "audit.alarm" : "audit.alarm.late"));
            link.setHref(new ShardUrls(found.shard()).url("audit"));
        });
        setVisible(worst.isPresent());
    }
}
