package org.chancery.features.attestations.dossier;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.chancery.ledger.Sha256;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Writes and reads ASiC-E containers with one CAdES signature (ETSI EN 319 162-1, 4.4.4). */
public final class AsicContainer {

    public static final String MEDIA_TYPE = "application/vnd.etsi.asic-e+zip";
    public static final String MANIFEST = "META-INF/ASiCManifest.xml";
    public static final String SIGNATURE = "META-INF/signature.p7s";

    /** The limit on all files together. A container is held in memory. */
    public static final int MAX_BYTES = 100 << 20;

    static final String MIMETYPE = "mimetype";

    private static final String ASIC = "http://uri.etsi.org/02918/v1.2.1#";
    private static final String XMLDSIG = "http://www.w3.org/2000/09/xmldsig#";
    private static final int MAX_FILES = 20_000;

    private AsicContainer() {}

    /**
     * @param files by path, which must need no escaping in a URI
     * @param signer returns the detached signature of the manifest
     */
    public static byte[] write(SortedMap<String, byte[]> files, UnaryOperator<byte[]> signer) {
        StringBuilder manifest = new StringBuilder("""
                <?xml version="1.0" encoding="UTF-8"?>
                <asic:ASiCManifest xmlns:asic="%s" xmlns:ds="%s">
                  <asic:SigReference URI="%s" MimeType="application/pkcs7-signature"/>
                """.formatted(ASIC, XMLDSIG, SIGNATURE));
        files.forEach((path, content) -> {
            if (!path.matches("[\\w./-]+")) {
                throw new IllegalArgumentException("not a plain path: " + path);
            }
            manifest.append("""
                      <asic:DataObjectReference URI="%s">
                        <ds:DigestMethod Algorithm="http://www.w3.org/2001/04/xmlenc#sha256"/>
                        <ds:DigestValue>%s</ds:DigestValue>
                      </asic:DataObjectReference>
                    """.formatted(path, digest(content)));
        });
        byte[] signed = manifest.append("</asic:ASiCManifest>\n").toString().getBytes(StandardCharsets.UTF_8);
        Map<String, byte[]> all = new LinkedHashMap<>(files);
        all.put(MANIFEST, signed);
        all.put(SIGNATURE, signer.apply(signed));
        return zip(all);
    }

    static String digest(byte[] content) {
        return Base64.getEncoder().encodeToString(Sha256.of(content));
    }

    /** Adds the file {@code mimetype}, which must be first and uncompressed. */
    static byte[] zip(Map<String, byte[]> files) {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive)) {
            byte[] type = MEDIA_TYPE.getBytes(StandardCharsets.US_ASCII);
            CRC32 checksum = new CRC32();
            checksum.update(type);
            ZipEntry first = new ZipEntry(MIMETYPE);
            first.setMethod(ZipEntry.STORED);
            first.setSize(type.length);
            first.setCrc(checksum.getValue());
            zip.putNextEntry(first);
            zip.write(type);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return archive.toByteArray();
    }

    /**
     * Returns the files by path, without {@code mimetype}.
     *
     * @param maxBytes the limit on all files together. Each file in {@code META-INF} may have a sixteenth of it, because
     *     it is parsed before anything vouches for it.
     * @throws IOException if it is no such container, is too large, or has a name twice
     */
    static SortedMap<String, byte[]> unzip(Path container, int maxBytes) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        int remaining = maxBytes;
        try (ZipFile zip = new ZipFile(container.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                byte[] content = zip.getInputStream(entry).readNBytes(remaining);
                remaining -= content.length;
                if (remaining == 0
                        || entry.getName().startsWith("META-INF/") && content.length > maxBytes / 16
                        || files.size() == MAX_FILES
                        || !entry.isDirectory() && files.put(entry.getName(), content) != null) {
                    throw new IOException("the container is too large, or has a file twice");
                }
            }
        } catch (IllegalArgumentException malformedName) {
            throw new IOException(malformedName);
        }
        if (!Arrays.equals(files.remove(MIMETYPE), MEDIA_TYPE.getBytes(StandardCharsets.US_ASCII))) {
            throw new IOException("not an ASiC-E container");
        }
        return files;
    }

    /** Returns the digests by path. */
    static SortedMap<String, String> parseManifest(byte[] manifest) throws IOException {
        try {
            DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultNSInstance();
            parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            NodeList references = parsers.newDocumentBuilder()
                    .parse(new ByteArrayInputStream(manifest))
                    .getElementsByTagNameNS(ASIC, "DataObjectReference");
            SortedMap<String, String> digests = new TreeMap<>();
            for (int i = 0; i < references.getLength(); i++) {
                Element reference = (Element) references.item(i);
                digests.put(
                        reference.getAttribute("URI"),
                        reference.getTextContent().strip());
            }
            return digests;
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(e);
        }
    }
}
