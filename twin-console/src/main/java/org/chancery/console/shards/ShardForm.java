package org.chancery.console.shards;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;
import org.chancery.engine.Shards;

/** A form for adding a shard. This cannot be undone, so the user confirms the exact values first. */
class ShardForm extends Div {

    private static final long serialVersionUID = 1;
    private static final Pattern BETWEEN = Pattern.compile("(?U)[\\s,;，；、]+");

    private final transient Shards shards;
    private final transient Refusals refusals;
    private final Div above = new Div();
    private final Field name = Field.line("shard-name", t("shard.name"), t("shard.name.hint"));
    private final Field codes =
            Field.line("shard-jurisdictions", t("shard.jurisdictions"), t("shard.jurisdictions.hint"));
    private final NativeButton next = button("shards.next", "primary", this::ask);
    private final Div fields = new Div(name, codes, next);

    ShardForm(Shards shards, Refusals refusals) {
        this.shards = shards;
        this.refusals = refusals;
        add(new H2(t("shards.new")), above, fields);
    }

    private void ask() {
        String named = name.value();
        Set<String> jurisdictions = BETWEEN.splitAsStream(codes.value())
                .filter(code -> !code.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        above.removeAll();
        if (named.isEmpty() || jurisdictions.isEmpty()) {
            above.add(new Notice(Notice.Kind.PROBLEM, t("shards.not-added"), t("shards.incomplete")));
            return;
        }
        NativeButton back = button("shards.back", "plain", this::edit);
        Div answers = new Div(button("shards.confirm", "primary", () -> send(named, jurisdictions)), back);
        answers.addClassName("links");
        String text = t("shards.sure.text", String.join(t("list.and"), jurisdictions));
        above.add(new Notice(Notice.Kind.NOTE, t("shards.sure", named), text, answers));
        fields.setVisible(false);
        back.focus();
    }

    private void edit() {
        above.removeAll();
        fields.setVisible(true);
        next.focus();
    }

    private void send(String named, Set<String> jurisdictions) {
        edit();
        try {
            shards.add(SignedIn.actor(), named, jurisdictions);
            name.clear();
            codes.clear();
            above.add(new Notice(Notice.Kind.DONE, t("shards.added", named), t("shards.added.text")));
        } catch (EngineException.InvalidInput unfit) {
            String problems = String.join(" ", refusals.problems(unfit, getLocale()));
            above.add(new Notice(Notice.Kind.PROBLEM, t("shards.not-added"), problems));
        } catch (EngineException refusal) {
            above.add(refusals.notice(refusal, getLocale()));
        }
    }

    private NativeButton button(String key, String style, Runnable act) {
        NativeButton button = new NativeButton(t(key), click -> act.run());
        button.addClassNames("action", style);
        return button;
    }

    private String t(String key, Object... parameters) {
        return getTranslation(key, parameters);
    }
}
