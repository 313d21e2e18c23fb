package org.chancery.console.shards;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.ShardAddress;
import org.chancery.engine.Shards;

/** Lists the shards with their jurisdictions, leaders and sizes, with a form for adding one. */
@Route("shards")
@RolesAllowed("ADMINISTRATOR")
public class ShardsView extends Screen {

    private static final long serialVersionUID = 1;

    private final transient Shards shards;
    private final Rows rows;

    public ShardsView(Shards shards, Refusals refusals, LiveChanges live) {
        super("shards.title");
        this.shards = shards;
        addClassName("wide");
        Paragraph lead = new Paragraph(t("shards.lead"));
        lead.addClassName("lead");
        rows = new Rows(
                t("shards.title"),
                List.of(
                        t("shard.title"),
                        t("shard.jurisdictions"),
                        t("peer.LEADER"),
                        t("shard.state"),
                        t("ledger.height")));
        add(new H1(t("shards.title")), lead, rows, new ShardForm(shards, refusals));
        show();
        live.refresh(this, this::show);
    }

    private void show() {
        rows.clear();
        shards.all().stream().map(ShardSummary::of).forEach(this::row);
    }

    private void row(ShardSummary shard) {
        ShardAddress address = new ShardAddress(shard.name());
        Div state = new Div(text(t("availability." + shard.state())));
        state.setTitle(t("availability." + shard.state() + ".long"));
        shard.trouble().ifPresent(why -> state.add(new Div(new Code(why))));
        rows.row(
                new Anchor(address.of("ledger"), shard.name()),
                text(address.isMain() ? t("shard.others") : String.join(t("list.and"), shard.jurisdictions())),
                text(shard.leader().orElse("–")),
                state,
                text(shard.entries().map(String::valueOf).orElse("–")));
    }
}
