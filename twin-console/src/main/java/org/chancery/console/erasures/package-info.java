/** Views for erasing persons and households: the data officers' view and the applicant's section of the case page. */
package org.chancery.console.erasures;
