package org.chancery.console.editor;

import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.model.ModelFiles;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Edits the rules of a module's declaration as JSON, while the form editor edits its fields. The draft's checks report
 * rules that the module does not accept. Hidden for other files.
 */
class DeclarationRulesPanel extends NativeDetails {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** Formats as the form editor does, so that a comparison shows only the changed lines. */
    private static final DefaultPrettyPrinter FORMAT = new DefaultPrettyPrinter(Separators.createDefaultInstance()
                    .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                    .withObjectEmptySeparator("")
                    .withArrayEmptySeparator(""))
            .withObjectIndenter(new DefaultIndenter("  ", "\n"))
            .withArrayIndenter(new DefaultIndenter("  ", "\n"));

    private final transient Consumer<UnaryOperator<String>> onChange;
    private transient List<Object> shown = List.of();

    /** @param onChange receives a function from the file's content to its new content */
    DeclarationRulesPanel(Consumer<UnaryOperator<String>> onChange) {
        this.onChange = onChange;
        addClassName("edit-rules");
        setSummaryText(getTranslation("edit.rules"));
        setVisible(false);
    }

    void show(String draft, ModelFiles files, String file, boolean editable) {
        Optional<ObjectNode> declaration = Optional.ofNullable(files.texts().get(file))
                .filter(text -> ModelFiles.isDeclaration(file))
                .flatMap(DeclarationRulesPanel::parse);
        setVisible(declaration.isPresent());
        if (declaration.isEmpty()) {
            return;
        }
        String member = FileEditorFactory.extension(file).substring(1);
        String rules = declaration.get().has(member) ? format(declaration.get().get(member)) : "{}";
        if (shown.equals(List.of(draft, file, editable, rules))) {
            return; // preserves typed input
        }
        shown = List.of(draft, file, editable, rules);
        LabelledField text = LabelledField.textArea(
                        "declaration-rules", getTranslation("edit.rules.label"), getTranslation("edit.rules." + member))
                .with("rows", "9");
        text.setValue(rules);
        text.inputElement().setAttribute("readonly", !editable);
        Paragraph problem = Widgets.styled(new Paragraph(), "edit-problem");
        problem.getElement().setAttribute("role", "alert");
        ActionButton save =
                new ActionButton("save-rules", getTranslation("edit.rules.save"), () -> save(member, text, problem));
        save.setVisible(editable);
        setContent(Widgets.box("edit-rules-form", text, problem, save));
    }

    private void save(String member, LabelledField text, Paragraph problem) {
        try {
            if (JSON.readTree(text.value()) instanceof ObjectNode rules) {
                problem.setText("");
                shown = List.of(shown.get(0), shown.get(1), shown.get(2), format(rules)); // keeps the focus
                onChange.accept(content -> parse(content)
                        .map(declaration -> format(declaration.set(member, rules)) + "\n")
                        .orElse(content));
            } else {
                problem.setText(getTranslation("edit.rules.invalid", 1));
            }
        } catch (JacksonException invalid) {
            int line = invalid.getLocation() == null ? 1 : invalid.getLocation().getLineNr();
            problem.setText(getTranslation("edit.rules.invalid", line));
        }
    }

    private static Optional<ObjectNode> parse(String content) {
        try {
            return JSON.readTree(content) instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
        } catch (JacksonException unreadable) {
            return Optional.empty(); // the editor and the checks report it
        }
    }

    private static String format(JsonNode json) {
        return JSON.writer().with(FORMAT).writeValueAsString(json);
    }
}
