/** The examples of OCP's documentation, and one of OceanBase's own client of OCP. */
import { describe, expect, it } from 'vitest';
import { buildStringToSign, signRequest, toCanonicalQuery } from '../../../src/ocp/http/auth.ts';

const OF_DOCUMENTATION = {
  method: 'GET',
  host: 'ocp.alibaba.net:8080',
  date: 'Tue, 17 Jan 2023 04:14:02 GMT',
  contentType: 'application/json;charset=utf-8',
  pathAndQuery: `/api/v2/compute/idcs?${toCanonicalQuery({ size: 100 })}`,
};
const OF_CLIENT = {
  method: 'GET',
  host: 'ocp.example.test:8080',
  date: 'Tue, 17 Jan 2023 03:36:01 GMT',
  contentType: '',
  pathAndQuery: '/api/v2/tasks/instances/1000',
};

it.each([
  ['the documentation', OF_DOCUMENTATION, '2fc0c299cc94c6be266f2ceece765d4d', 'TsQD6HDOuZuJ409m0wdnZPmijlc='],
  ['a client', OF_CLIENT, 'SKEXAMPLE-secret-0001', 'GWAMAKLxi7sa00hV6t3gfhe1qCw='],
])('signs the example of %s', (_what, request, secret, expected) => {
  expect(signRequest(request, secret)).toBe(expected);
});

it('signs seven parts, with empty ones kept, and a body by its MD5', () => {
  const body = Buffer.from('{"name":"test01","description":"test","regionId":1}');
  expect(buildStringToSign({ ...OF_CLIENT, method: 'POST', body })).toBe(
    `POST\n186974DB33A090A16D3E2CA35F547B56\n\n${OF_CLIENT.date}\n${OF_CLIENT.host}\n\n${OF_CLIENT.pathAndQuery}`,
  );
});

describe('signedQuery', () => {
  it.each([
    [{}, ''],
    [{ b: 2, a: 1 }, 'a=1&b=2'],
    [{ name: "a b/c,d!'()*~-_." }, 'name=a%20b%2Fc%2Cd%21%27%28%29%2A~-_.'],
    [{ name: '支付' }, 'name=%E6%94%AF%E4%BB%98'],
  ])('writes %j', (query, expected) => {
    expect(toCanonicalQuery(query)).toBe(expected);
  });
});
