package org.chancery.console.shards;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.ShardRegistry;

/** A form for adding a shard. This cannot be undone, so the user confirms the exact values first. */
class ShardForm extends Div {

    private static final Pattern SEPARATOR = Pattern.compile("(?U)[\\s,;，；、]+");

    private final transient ShardRegistry shards;
    private final transient ErrorMessages errors;
    private final Div feedback = new Div();
    private final LabelledField name = LabelledField.textInput("shard-name", t("shard.name"), t("shard.name.hint"));
    private final LabelledField codes =
            LabelledField.textInput("shard-jurisdictions", t("shard.jurisdictions"), t("shard.jurisdictions.hint"));
    private final NativeButton next = new ActionButton(t("shards.next"), this::showConfirmation).primary();
    private final Div fields = new Div(name, codes, next);

    ShardForm(ShardRegistry shards, ErrorMessages errors) {
        this.shards = shards;
        this.errors = errors;
        add(new H2(t("shards.new")), feedback, fields);
    }

    private void showConfirmation() {
        String shardName = name.value();
        Set<String> jurisdictions = SEPARATOR
                .splitAsStream(codes.value())
                .filter(code -> !code.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        feedback.removeAll();
        if (shardName.isEmpty() || jurisdictions.isEmpty()) {
            feedback.add(MessageBanner.problem(t("shards.not-added"), t("shards.incomplete")));
            return;
        }
        NativeButton back = new ActionButton(t("shards.back"), this::backToEditing).plain();
        Div buttons = Widgets.box(
                "links", new ActionButton(t("shards.confirm"), () -> submit(shardName, jurisdictions)).primary(), back);
        String text = t("shards.sure.text", String.join(t("list.and"), jurisdictions));
        feedback.add(MessageBanner.note(t("shards.sure", shardName), text, buttons));
        fields.setVisible(false);
        back.focus();
    }

    private void backToEditing() {
        feedback.removeAll();
        fields.setVisible(true);
        next.focus();
    }

    private void submit(String shardName, Set<String> jurisdictions) {
        backToEditing();
        try {
            shards.add(CurrentUser.actor(), shardName, jurisdictions);
            name.clear();
            codes.clear();
            feedback.add(MessageBanner.done(t("shards.added", shardName), t("shards.added.text")));
        } catch (EngineException error) {
            feedback.add(errors.banner(error, t("shards.not-added"), getLocale()));
        }
    }

    private String t(String key, Object... parameters) {
        return getTranslation(key, parameters);
    }
}
