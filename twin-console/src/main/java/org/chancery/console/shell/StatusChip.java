package org.chancery.console.shell;

import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.stream.Collectors;
import org.chancery.engine.Shards;

/** Shows briefly whether all shards accept writes. The tooltip has the details. */
class StatusChip extends Span {

    private static final long serialVersionUID = 1;

    private final transient Shards shards;

    StatusChip(Shards shards, LiveChanges live) {
        this.shards = shards;
        addClassName("status-chip");
        getElement().setAttribute("role", "status");
        show();
        live.refresh(this, this::show);
    }

    private void show() {
        List<ShardState> all = shards.all().stream().map(ShardState::of).toList();
        List<ShardState> halted = all.stream().filter(state -> !state.records()).toList();
        if (halted.isEmpty() || halted.size() == all.size()) {
            String main = all.getFirst().code();
            show(main, getTranslation("availability." + main), getTranslation("availability." + main + ".long"));
        } else {
            String each = halted.stream().map(this::words).collect(Collectors.joining("\n"));
            show(halted.getFirst().code(), getTranslation("shards.partly"), each);
        }
    }

    private String words(ShardState state) {
        return getTranslation("shard.says", state.shard(), getTranslation("availability." + state.code() + ".long"));
    }

    private void show(String state, String text, String title) {
        setText(text);
        setTitle(title);
        getElement().setAttribute("data-state", state);
    }
}
