package org.chancery.console.shell;

import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.router.RouterLink;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Shards;

/** Links to the same view for each shard. Hidden if there is only one shard. */
public class ShardChoice extends Nav {

    private static final long serialVersionUID = 1;

    public ShardChoice(Class<? extends Screen> screen, Shards shards, ShardAddress shown) {
        addClassName("filters");
        setAriaLabel(getTranslation("shards.title"));
        List<Shards.Shard> all = shards.all();
        for (Shards.Shard shard : all) {
            RouterLink link = new RouterLink(getTranslation("shard.named", shard.name()), screen);
            link.setQueryParameters(new ShardAddress(shard.name()).query(Map.of()));
            if (shard.name().equals(shown.shard())) {
                link.getElement().setAttribute("aria-current", "true");
            }
            add(link);
        }
        setVisible(all.size() > 1);
    }
}
