// The client side of FormFileUploader.

/** Posts the files of a form's last submission, each with its field. Returns the names of those that did not arrive. */
export async function upload(host) {
  const { data } = host.form._getState();
  const chosen = host.submittedFiles.map((file) => [file, Object.keys(data).find((key) => host.files(data[key]).includes(file))]);
  const lost = [];
  for (const [file, field = ''] of chosen) {
    const headers = { 'Content-Type': 'application/octet-stream', 'X-Filename': encodeURIComponent(file.name), 'X-Field': field };
    const response = await fetch(host.dataset.to, { method: 'POST', headers, body: file }).catch(() => undefined);
    if (response?.status !== 204) lost.push(file.name);
  }
  return lost;
}
