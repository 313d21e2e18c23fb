package org.chancery.console.shell;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.html.Anchor;

/**
 * Downloads a receipt or proof page. A browser does not say why a download failed, so the link asks the server first,
 * and shows a message beside itself if the witnesses have not cosigned the record yet.
 */
public final class ReceiptLink extends Anchor {

    private static final String CHECK_FIRST = """
            const note = Object.assign(document.createElement('span'), { className: 'hint receipt-pending', role: 'alert' });
            note.textContent = $0;
            let ready = false;
            this.onclick = async (event) => {
              if (ready) return;
              event.preventDefault();
              note.remove();
              const response = await fetch(this.href).catch(() => undefined);
              if (response?.status === 503) return this.after(note);
              ready = true;
              this.click();
              ready = false;
            };""";

    public ReceiptLink(String url, String text) {
        this(url, "", text);
    }

    /** @param file the suggested file name; empty for the one that the server gives */
    public ReceiptLink(String url, String file, String text) {
        super(url, text);
        getElement().setAttribute("download", file);
        setRouterIgnore(true);
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        super.onAttach(attached);
        getElement().executeJs(CHECK_FIRST, getTranslation("receipt.pending"));
    }
}
