package org.chancery.features.registers;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.DecodeHintType;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.util.Map;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;

/** Reads the QR code of a rendered document. */
public final class QrCodeScanner {

    private QrCodeScanner() {}

    /** Tries several resolutions, as a moving camera would, because ZXing misses a few codes at any one of them. */
    public static String scanFirstPage(PDDocument pdf) throws IOException {
        for (int dpi = 150; dpi <= 300; dpi += 15) {
            BufferedImage page = new PDFRenderer(pdf).renderImageWithDPI(0, dpi);
            int[] pixels = page.getRGB(0, 0, page.getWidth(), page.getHeight(), null, 0, page.getWidth());
            RGBLuminanceSource source = new RGBLuminanceSource(page.getWidth(), page.getHeight(), pixels);
            try {
                return new QRCodeReader()
                        .decode(new BinaryBitmap(new HybridBinarizer(source)), Map.of(DecodeHintType.TRY_HARDER, true))
                        .getText();
            } catch (ReaderException missed) {
                // try the next resolution
            }
        }
        throw new AssertionError("the page has no readable QR code");
    }
}
