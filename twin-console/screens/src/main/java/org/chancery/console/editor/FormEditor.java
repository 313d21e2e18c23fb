package org.chancery.console.editor;

import com.vaadin.flow.component.dependency.NpmPackage;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.model.ModelFiles;

/** Edits a form in the form-js editor. Field labels are stored in the texts of the process that uses the form. */
@NpmPackage(value = "@bpmn-io/form-js-editor", version = "1.23.0")
final class FormEditor extends DraftFileEditor {

    private static final Pattern SUBJECT = Pattern.compile("\"subject\"\\s*:\\s*\"(?!each\")(\\w{1,64})\"");

    FormEditor() {
        super("form");
    }

    @Override
    EditorConfig createConfig(ModelFiles files, String file) {
        return createConfig(ProcessTextFiles.ofForm(files, file), options(files, file));
    }

    private Map<String, Object> options(ModelFiles files, String file) {
        return Map.of(
                "sharedOptions",
                DraftDeclarations.findOptionKeys(files, file),
                "sayings",
                ProcessEditorOptions.messagesWithPrefix("org.chancery.console.messages", "form.", language()),
                "fresh",
                Stream.of(MessageBundles.CHINESE, MessageBundles.ENGLISH)
                        .collect(Collectors.toMap(Object::toString, language -> messages("form.fresh.", language))),
                "subjects",
                files.filterBySuffix(".form").values().stream()
                        .flatMap(form -> SUBJECT.matcher(form).results())
                        .map(found -> found.group(1))
                        .distinct()
                        .toList());
    }
}
