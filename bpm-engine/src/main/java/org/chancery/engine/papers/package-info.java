/** What lies in a case's folder besides its forms: drafts, attachments, comments, the office's own status. */
package org.chancery.engine.papers;
