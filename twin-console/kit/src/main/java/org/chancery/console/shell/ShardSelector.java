package org.chancery.console.shell;

import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.router.RouterLink;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.node.ShardRegistry;

/** Links to the same view for each shard. Hidden if there is only one shard. */
public class ShardSelector extends Nav {

    public ShardSelector(Class<? extends AbstractConsoleView> view, ShardRegistry shards, ShardUrls current) {
        addClassName("filters");
        setAriaLabel(getTranslation("shards.title"));
        List<ShardRegistry.Shard> all = shards.all();
        for (ShardRegistry.Shard shard : all) {
            RouterLink link = new RouterLink(getTranslation("shard.named", shard.name()), view);
            link.setQueryParameters(new ShardUrls(shard.name()).queryParameters(Map.of()));
            if (shard.name().equals(current.shard())) {
                link.getElement().setAttribute("aria-current", "true");
            }
            add(link);
        }
        setVisible(all.size() > 1);
    }
}
