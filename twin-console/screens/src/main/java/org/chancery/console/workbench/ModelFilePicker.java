package org.chancery.console.workbench;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.component.upload.Upload;
import com.vaadin.flow.component.upload.UploadI18N;
import java.util.stream.Stream;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.workbench.DraftService;

/** Accepts uploaded files or archives, and lists them with any conversions applied. */
class ModelFilePicker extends Div {

    private final UnorderedList fileList = new UnorderedList();
    private final Div errorArea = new Div();
    private transient ImportedFileSet imported = ImportedFileSet.EMPTY;

    ModelFilePicker() {
        addClassName("file-choice");
        Upload upload = new Upload(new ModelUploadHandler(this::addFile, () -> showError(text("too-large"))));
        upload.setAcceptedFileTypes(Stream.concat(
                        Stream.of(
                                ".bpmn", ".dmn", ".form", ".html", ".properties", ".scenario", ".json", ".md", ".zip"),
                        EngineModules.collect(EngineModule::declarationSuffixes).stream())
                .toArray(String[]::new));
        upload.setMaxFileSize(DraftService.MAX_TOTAL_BYTES);
        upload.setI18n(i18n());
        upload.addFileRejectedListener(rejected -> showError(rejected.getErrorMessage()));
        upload.addAllFinishedListener(finished -> upload.clearFileList());
        add(upload, errorArea, fileList);
    }

    ImportedFileSet importedFiles() {
        return imported;
    }

    private UploadI18N i18n() {
        return new UploadI18N()
                .setAddFiles(new UploadI18N.AddFiles().setOne(text("choose")).setMany(text("choose")))
                .setDropFiles(new UploadI18N.DropFiles().setOne(text("drop")).setMany(text("drop")))
                .setError(new UploadI18N.Error()
                        .setFileIsTooBig(text("too-large"))
                        .setIncorrectFileType(text("type")));
    }

    private void addFile(String name, byte[] content) {
        try {
            imported = imported.with(name, content);
        } catch (ImportedFileSet.ImportException invalid) {
            showError(getTranslation("workbench.import." + invalid.getMessage(), name));
            return;
        }
        fileList.removeAll();
        imported.files().forEach((file, one) -> {
            ListItem item = new ListItem(new Code(file));
            one.notes()
                    .forEach(note ->
                            item.add(new Span(" " + getTranslation("workbench.import." + note.code(), note.detail()))));
            fileList.add(item);
        });
        imported.skipped().forEach(file -> fileList.add(new ListItem(new Code(file), new Span(" " + text("skipped")))));
    }

    private void showError(String message) {
        errorArea.removeAll();
        errorArea.add(MessageBanner.problem(text("unusable"), message));
    }

    private String text(String key) {
        return getTranslation("workbench.import." + key);
    }
}
