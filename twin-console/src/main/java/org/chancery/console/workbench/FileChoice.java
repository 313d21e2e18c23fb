package org.chancery.console.workbench;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.component.upload.Upload;
import com.vaadin.flow.component.upload.UploadI18N;
import org.chancery.console.shell.Notice;
import org.chancery.engine.Drafts;

/** Accepts uploaded files or archives, and lists them with any conversions applied. */
class FileChoice extends Div {

    private static final long serialVersionUID = 1;

    private final UnorderedList chosen = new UnorderedList();
    private final Div refused = new Div();
    private transient Imported imported = Imported.NOTHING;

    FileChoice() {
        addClassName("file-choice");
        Upload upload = new Upload(new ModelUpload(this::take, () -> refuse(text("too-large"))));
        upload.setAcceptedFileTypes(".bpmn", ".dmn", ".form", ".properties", ".scenario", ".zip");
        upload.setMaxFileSize(Drafts.MOST_BYTES);
        upload.setI18n(texts());
        upload.addFileRejectedListener(rejected -> refuse(rejected.getErrorMessage()));
        upload.addAllFinishedListener(finished -> upload.clearFileList());
        add(upload, refused, chosen);
    }

    Imported imported() {
        return imported;
    }

    private UploadI18N texts() {
        return new UploadI18N()
                .setAddFiles(new UploadI18N.AddFiles().setOne(text("choose")).setMany(text("choose")))
                .setDropFiles(new UploadI18N.DropFiles().setOne(text("drop")).setMany(text("drop")))
                .setError(new UploadI18N.Error()
                        .setFileIsTooBig(text("too-large"))
                        .setIncorrectFileType(text("type")));
    }

    private void take(String name, byte[] content) {
        try {
            imported = imported.with(name, content);
        } catch (Imported.Unusable unusable) {
            refuse(getTranslation("workbench.import." + unusable.getMessage(), name));
            return;
        }
        chosen.removeAll();
        imported.files().forEach((file, one) -> {
            ListItem item = new ListItem(new Code(file));
            one.remarks()
                    .forEach(remark -> item.add(
                            new Span(" " + getTranslation("workbench.import." + remark.code(), remark.detail()))));
            chosen.add(item);
        });
    }

    private void refuse(String why) {
        refused.removeAll();
        refused.add(new Notice(Notice.Kind.PROBLEM, text("unusable"), why));
    }

    private String text(String key) {
        return getTranslation("workbench.import." + key);
    }
}
