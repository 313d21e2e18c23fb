/** Views for erasing personal data: the data officers' view and the applicant's section of the case page. */
package org.chancery.console.erasures;
