package org.chancery.console.shell;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import java.util.Comparator;
import java.util.Optional;
import org.chancery.engine.Integrity;
import org.chancery.engine.Shards;

/** Links auditors and administrators to an integrity problem in any shard's database. Hidden if there is none. */
class AlarmLink extends Div {

    private static final long serialVersionUID = 1;

    private final transient Shards shards;
    private final Anchor link = new Anchor("audit", "");

    AlarmLink(Shards shards, LiveChanges live) {
        this.shards = shards;
        link.addClassName("status-chip");
        link.getElement().setAttribute("data-state", "DIVERGED");
        getElement().setAttribute("role", "alert"); // set on the wrapper: an alert does not take its accessible name from its content
        add(link);
        show();
        live.refresh(this, this::show);
    }

    private record Found(String shard, Integrity.Status status) {}

    /** A database that differs takes priority over one whose check is merely overdue. */
    private void show() {
        Optional<Found> worst = shards.all().stream()
                .flatMap(shard -> shard.engine().stream()
                        .map(engine ->
                                new Found(shard.name(), engine.integrity().status())))
                .filter(found -> !found.status().agrees())
                .max(Comparator.comparing(found -> found.status().differs()));
        worst.ifPresent(found -> {
            link.setText(getTranslation(found.status().differs() ? "audit.alarm" : "audit.alarm.late"));
            link.setHref(new ShardAddress(found.shard()).of("audit"));
        });
        setVisible(worst.isPresent());
    }
}
