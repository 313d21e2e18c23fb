package org.chancery.console.shards;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.ShardUrls;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.node.ShardRegistry;

/** Lists the shards with their jurisdictions, leaders and sizes, with a form for adding one. */
@Route("shards")
@RolesAllowed("ADMINISTRATOR")
public class ShardsView extends AbstractConsoleView {

    private final transient ShardRegistry shards;
    private final DataTable rows;

    public ShardsView(ShardRegistry shards, ErrorMessages errors, UiChangeBroadcaster live) {
        super("shards.title");
        this.shards = shards;
        addClassName("wide");
        Paragraph lead = Widgets.lead(t("shards.lead"));
        rows = DataTable.translated(
                "shards.title", "shard.title", "shard.jurisdictions", "peer.LEADER", "shard.state", "ledger.height");
        add(new H1(t("shards.title")), lead, rows, new ShardForm(shards, errors));
        refresh();
        live.subscribe(this, this::refresh);
    }

    private void refresh() {
        rows.clear();
        shards.all().stream().map(ShardSummary::of).forEach(this::addRow);
    }

    private void addRow(ShardSummary shard) {
        ShardUrls location = new ShardUrls(shard.name());
        Div state = new Div(text(t("availability." + shard.state())));
        state.setTitle(t("availability." + shard.state() + ".long"));
        shard.trouble().ifPresent(reason -> state.add(new Div(new Code(reason))));
        rows.addRow(
                new Anchor(location.url("ledger"), shard.name()),
                text(location.isMain() ? t("shard.others") : String.join(t("list.and"), shard.jurisdictions())),
                text(shard.leader().orElse("–")),
                state,
                text(shard.entries().map(String::valueOf).orElse("–")));
    }
}
