package org.chancery.console.shell;

import com.vaadin.flow.component.html.Div;
import java.util.stream.Collectors;
import org.chancery.engine.api.node.ShardRegistry;

/** Warns that a list omits the shards that this node currently cannot read. Hidden if there are none. */
public class UnavailableShardsBanner extends Div {

    private final transient ShardRegistry shards;
    private String shown = "";

    public UnavailableShardsBanner(ShardRegistry shards, UiChangeBroadcaster live) {
        this.shards = shards;
        refresh();
        live.subscribe(this, this::refresh);
    }

    private void refresh() {
        String names = shards.all().stream()
                .skip(1) // without the main shard there is no list at all
                .map(ShardState::of)
                .filter(state -> !state.isReadable())
                .map(ShardState::shard)
                .collect(Collectors.joining(getTranslation("list.and")));
        setVisible(!names.isEmpty());
        if (!names.equals(shown)) { // screen readers announce the banner each time it appears
            shown = names;
            removeAll();
            add(new MessageBanner(
                    MessageBanner.Kind.NOTE,
                    getTranslation("shards.left-out"),
                    getTranslation("shards.left-out.text", names)));
        }
    }
}
