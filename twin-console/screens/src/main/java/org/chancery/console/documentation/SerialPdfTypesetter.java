package org.chancery.console.documentation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.chancery.console.delivery.PdfTypesetter;
import org.chancery.engine.api.EngineException;
import org.jsoup.nodes.Document;
import org.springframework.stereotype.Component;

/** Typesets one page at a time, with the manuals' fonts. */
@Component
public final class SerialPdfTypesetter implements PdfTypesetter {

    private static final int MAX_WAIT_SECONDS = 20;

    private final DocumentationProperties settings;
    private final Semaphore permit = new Semaphore(1, true);

    SerialPdfTypesetter(DocumentationProperties settings) {
        this.settings = settings;
    }

    @Override
    public byte[] render(Document page) throws InterruptedException {
        if (!permit.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw refusal(DocumentationException.Reason.BUSY);
        }
        try (PdfFontSet fonts = new PdfFontSet(settings.fonts())) {
            if (!fonts.hasChinese()) {
                throw refusal(DocumentationException.Reason.NO_FONT);
            }
            return ManualPdfRenderer.typeset(page, fonts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            permit.release();
        }
    }

    private static EngineException refusal(DocumentationException.Reason reason) {
        return new EngineException.NotPermitted(new DocumentationException(reason).getMessage(), Map.of());
    }
}
